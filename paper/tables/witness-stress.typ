// table: witness-stress
// experiment: witness/stress
// version: 2
// profile: standard
// seeds: 1-6
// key: b4e3bff3a26f967f
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto,),
  align: (left, left, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("family"), strong("config"), strong("Crashes never removed"), strong("Median removal (s)"), strong("False removals"), strong("Evictions"), strong("Peak of one member (kB/s)")),
  table.hline(stroke: 0.5pt),
  "Uplinks of 64 kbit/s", "Lifeguard", "0", "9.0", "5.2", "0.1", "30",
  "Uplinks of 64 kbit/s", "Combined", "0", "4.5", "14.7", "0.3", "32",
  "Uplinks of 24 kbit/s", "Lifeguard", "0", "21.7", "14068.7", "319.2", "28",
  "Uplinks of 24 kbit/s", "Combined", "0", "118.2", "0.8", "0.0", "30",
  "128 kbit/s between sites", "Lifeguard", "0", "13.7", "6826.3", "154.2", "31",
  "128 kbit/s between sites", "Combined", "0", "34.2", "1412.0", "32.1", "27",
  "1 of 48 congested", "Lifeguard", "0", "8.6", "0.0", "0.3", "24",
  "1 of 48 congested", "Combined", "0", "2.0", "0.0", "1.0", "24",
  "3 of 48 congested", "Lifeguard", "0", "8.8", "0.0", "0.0", "24",
  "3 of 48 congested", "Combined", "0", "2.4", "0.0", "1.0", "28",
  "1 of 1,000 crashes", "Lifeguard", "0", "14.3", "0.0", "0.0", "2",
  "1 of 1,000 crashes", "Combined", "0", "2.3", "0.0", "0.0", "218",
  "25 of 1,000 crash", "Lifeguard", "0", "14.4", "0.0", "0.0", "16",
  "25 of 1,000 crash", "Combined", "0", "15.0", "0.0", "0.0", "340",
  table.hline(),
)

// table: witness-combined-processes-processes
// experiment: witness/combined-processes
// version: 1
// profile: standard
// seeds: 1-16
// key: e6ea2a2d9d0ef5ef
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto, auto, auto,),
  align: (left, left, right, right, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("scenario"), strong("detector"), strong("Never removed (crashes)"), strong("Median removal time (s)"), strong("95 % interval"), strong("Longest (s)"), strong("False removals"), strong("Evictions"), strong("95 % interval")),
  table.hline(stroke: 0.5pt),
  "Crashes only", "memberlist", "0", "6.1", "[5.7, 6.4]", "8.5", "0.0", "0.0", "[0.0, 0.2]",
  "Crashes only", "swimlab's Lifeguard", "0", "6.0", "[5.6, 6.9]", "8.2", "0.0", "0.0", "[0.0, 0.2]",
  "Crashes only", "Combined", "0", "2.0", "[1.6, 2.8]", "4.7", "0.0", "0.0", "[0.0, 0.2]",
  "2 of 12 stopped", "memberlist", "0", "6.4", "[5.9, 6.9]", "10.0", "0.0", "5.6", "[5.3, 6.0]",
  "2 of 12 stopped", "swimlab's Lifeguard", "0", "6.3", "[5.7, 7.2]", "10.0", "0.0", "5.4", "[5.0, 5.7]",
  "2 of 12 stopped", "Combined", "0", "2.6", "[1.9, 4.7]", "7.6", "0.0", "0.0", "[0.0, 0.2]",
  "2 of 12 starved", "memberlist", "0", "6.5", "[6.1, 7.0]", "11.5", "0.4", "5.5", "[4.8, 6.3]",
  "2 of 12 starved", "swimlab's Lifeguard", "0", "6.9", "[6.3, 7.8]", "14.7", "0.0", "4.8", "[4.2, 5.5]",
  "2 of 12 starved", "Combined", "0", "2.1", "[1.5, 3.6]", "9.7", "0.0", "0.7", "[0.2, 1.1]",
  table.hline(),
)

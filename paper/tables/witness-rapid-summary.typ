// table: witness-rapid-summary
// experiment: witness/rapid
// version: 1
// profile: standard
// seeds: 1-12
// key: 354cd682b5a69bf4
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto, auto, auto,),
  align: (left, right, right, right, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("config"), strong("Crashes never removed"), strong("Median removal (s)"), strong("95 % interval"), strong("False removals"), strong("95 % interval"), strong("Evictions"), strong("95 % interval"), strong("Absence (s)")),
  table.hline(stroke: 0.5pt),
  "Lifeguard", "0", "9.5", "[9.5, 9.7]", "123", "[113, 133]", "22.6", "[21.7, 23.5]", "675",
  "Combined", "0", "3.5", "[3.3, 3.8]", "31", "[19, 41]", "6.5", "[6.0, 7.0]", "353",
  "Rapid", "1518", "26.9", "[9.8, 65.4]", "59", "[53, 65]", "5.5", "[5.3, 5.6]", "1431",
  table.hline(),
)

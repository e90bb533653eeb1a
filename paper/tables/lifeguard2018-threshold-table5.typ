// table: lifeguard2018-threshold-table5
// experiment: lifeguard2018/threshold
// version: 3
// profile: standard
// seeds: 1-10
// key: 7fe681b8bf2263974ea8e1f0b7b9290f
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto, auto, auto, auto,),
  align: (left, right, right, right, right, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("config"), strong("Median"), strong("95 % interval"), strong("Median, published (second-hand)"), strong("99 %"), strong("95 % interval"), strong("99 %, published (second-hand)"), strong("99.9 %"), strong("range of the 10 runs"), strong("99.9 %, published (second-hand)")),
  table.hline(stroke: 0.5pt),
  "SWIM", "12.34", "[12.27, 12.40]", "12.44", "16.97", "[16.13, 17.70]", "16.96", "19.16", "[17.35, 20.59]", "19.40",
  "LHA-Probe", "12.34", "[12.27, 12.39]", "12.42", "17.83", "[17.35, 18.59]", "17.75", "23.27", "[18.40, 30.15]", "20.10",
  "LHA-Suspicion", "12.35", "[12.28, 12.40]", "12.42", "17.00", "[16.28, 17.52]", "17.47", "19.16", "[17.51, 20.59]", "25.41",
  "Buddy System", "12.34", "[12.27, 12.40]", "12.45", "17.00", "[16.15, 17.62]", "17.12", "19.15", "[17.40, 20.59]", "19.16",
  "Lifeguard", "12.39", "[12.32, 12.43]", "12.45", "18.48", "[17.43, 19.40]", "17.90", "23.55", "[18.63, 30.15]", "21.20",
  table.hline(),
)

// table: lifeguard2018-interval-table4
// experiment: lifeguard2018/interval
// version: 3
// profile: standard
// seeds: 1-10
// key: 737010674f987ff2b621528f9e75faa7
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto,),
  align: (left, right, right, right, right, right, right, right, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("config"), strong("FP"), strong("95 % interval"), strong("FP, published"), strong("FP, % of SWIM"), strong("95 % interval"), strong("FP, % of SWIM, published"), strong("FP−"), strong("95 % interval"), strong("FP−, published"), strong("FP−, % of SWIM"), strong("95 % interval"), strong("FP−, % of SWIM, published")),
  table.hline(stroke: 0.5pt),
  "SWIM", "74.81", "[73.80, 75.64]", "78.47", "100.00", "", "100.00", "3.029", "[2.373, 3.684]", "0.307", "100.00", "", "100.00",
  "LHA-Probe", "48.30", "[47.26, 49.30]", "53.14", "64.57", "[63.33, 65.65]", "67.72", "2.008", "[1.235, 2.748]", "0.101", "66.30", "[40.09, 97.42]", "32.88",
  "LHA-Suspicion", "2.64", "[2.45, 2.84]", "2.35", "3.53", "[3.27, 3.79]", "3.00", "0.117", "[0.000, 0.335]", "0.021", "3.85", "[0.00, 11.08]", "6.71",
  "Buddy System", "74.83", "[73.76, 76.20]", "73.83", "100.03", "[98.51, 101.58]", "94.08", "2.771", "[2.219, 3.329]", "0.137", "91.49", "[65.63, 121.73]", "44.57",
  "Lifeguard", "1.44", "[1.30, 1.59]", "1.20", "1.92", "[1.75, 2.11]", "1.53", "0.047", "[0.000, 0.134]", "0.006", "1.54", "[0.00, 4.81]", "1.89",
  table.hline(),
)

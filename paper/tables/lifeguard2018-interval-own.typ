// table: lifeguard2018-interval-own
// experiment: lifeguard2018/interval
// version: 4
// profile: standard
// seeds: 1-10
// key: 8547d88b5b107499
#table(
  columns: (auto, auto, auto, auto, auto, auto,),
  align: (left, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("config"), strong("Published"), strong("Including gossip"), strong("95 % interval"), strong("Own timeouts only"), strong("95 % interval")),
  table.hline(stroke: 0.5pt),
  "SWIM", "0.307", "2.99", "[2.02, 3.82]", "0.360", "[0.305, 0.454]",
  "LHA-Probe", "0.101", "2.02", "[1.28, 2.65]", "0.111", "[0.084, 0.143]",
  "LHA-Suspicion", "0.021", "0.14", "[0.05, 0.25]", "0.039", "[0.029, 0.048]",
  "Buddy System", "0.137", "2.85", "[2.33, 3.36]", "0.313", "[0.284, 0.339]",
  "Lifeguard", "0.006", "0.06", "[0.00, 0.16]", "0.016", "[0.012, 0.022]",
  table.hline(),
)

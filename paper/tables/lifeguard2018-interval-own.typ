// table: lifeguard2018-interval-own
// experiment: lifeguard2018/interval
// version: 4
// profile: standard
// seeds: 1-10
// key: 1fafeac721c39049112f8fadfb3a32ba
#table(
  columns: (auto, auto, auto, auto, auto, auto,),
  align: (left, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("config"), strong("Published"), strong("All verdicts"), strong("95 % interval"), strong("Own timeouts only"), strong("95 % interval")),
  table.hline(stroke: 0.5pt),
  "SWIM", "0.3069", "2.9676", "[2.3602, 3.5374]", "0.3685", "[0.3006, 0.4653]",
  "LHA-Probe", "0.1009", "2.0690", "[1.5786, 2.6708]", "0.1428", "[0.0953, 0.2000]",
  "LHA-Suspicion", "0.0206", "0.1236", "[0.0246, 0.2781]", "0.0424", "[0.0272, 0.0604]",
  "Buddy System", "0.1368", "2.5590", "[2.1625, 2.9600]", "0.3086", "[0.2842, 0.3328]",
  "Lifeguard", "0.0058", "0.0514", "[0.0000, 0.1588]", "0.0120", "[0.0065, 0.0185]",
  table.hline(),
)

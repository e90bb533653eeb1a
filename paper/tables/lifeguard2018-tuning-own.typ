// table: lifeguard2018-tuning-own
// experiment: lifeguard2018/tuning
// version: 4
// profile: standard
// seeds: 1-10
// key: c28e3c8f7ce2a55e
#table(
  columns: (auto, auto, auto, auto, auto, auto,),
  align: (left, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("setting"), strong("Published (derived)"), strong("Including gossip"), strong("95 % interval"), strong("Own timeouts only"), strong("95 % interval")),
  table.hline(stroke: 0.5pt),
  "SWIM", "0.307", "2.99", "[2.02, 3.82]", "0.360", "[0.305, 0.454]",
  "α = 2, β = 2", "0.096", "2.52", "[2.09, 2.99]", "0.125", "[0.112, 0.143]",
  "α = 2, β = 4", "0.069", "0.77", "[0.49, 1.10]", "0.084", "[0.069, 0.096]",
  "α = 2, β = 6", "0.042", "0.69", "[0.41, 1.00]", "0.068", "[0.058, 0.079]",
  "α = 4, β = 2", "0.062", "0.91", "[0.65, 1.26]", "0.074", "[0.063, 0.086]",
  "α = 4, β = 4", "0.029", "0.14", "[0.01, 0.33]", "0.042", "[0.034, 0.051]",
  "α = 4, β = 6", "0.015", "0.07", "[0.01, 0.14]", "0.023", "[0.016, 0.028]",
  "α = 5, β = 2", "0.047", "0.76", "[0.54, 1.01]", "0.061", "[0.053, 0.070]",
  "α = 5, β = 4", "0.015", "0.17", "[0.05, 0.33]", "0.030", "[0.022, 0.038]",
  "α = 5, β = 6", "0.006", "0.06", "[0.00, 0.16]", "0.016", "[0.012, 0.022]",
  table.hline(),
)

// table: witness-combined-summary
// experiment: witness/combined
// version: 1
// profile: standard
// seeds: 1-12
// key: 07f44a841d0ba135
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, 0fr,),
  align: (left, right, right, right, right, right, right, right, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("config"), strong("Crashes never removed"), strong("Of these by a healthy member"), strong("Median removal (s)"), strong("95 % interval"), strong("Mean removal (s)"), strong("p95 removal (s)"), strong("95 % interval"), strong("False removals"), strong("95 % interval"), strong("Evictions"), strong("95 % interval"), strong("Traffic (MB)"), []),
  table.hline(stroke: 0.5pt),
  "Lifeguard", "9", "0", "9.5", "[9.4, 9.6]", "20.3", "87", "[85, 90]", "118", "[109, 127]", "21.9", "[21.0, 22.8]", "20.9", [],
  "tuned8", "577", "10", "5.9", "[5.8, 6.1]", "≥ 38.2", "198", "[192, 205]", "30", "[29, 31]", "16.1", "[15.5, 16.7]", "19.8", [],
  "refined2", "216", "8", "2.9", "[2.8, 2.9]", "≥ 17.1", "87", "[82, 93]", "55", "[50, 60]", "21.2", "[20.2, 22.5]", "30.7", [],
  "refined4", "536", "16", "4.0", "[3.9, 4.0]", "≥ 30.3", "171", "[164, 175]", "38", "[35, 41]", "18.6", "[17.9, 19.5]", "24.2", [],
  "Witnesses", "9", "0", "10.0", "[9.9, 10.1]", "23.0", "95", "[87, 100]", "41", "[38, 44]", "19.1", "[18.3, 19.9]", "21.3", [],
  "Patience alone", "16", "0", "10.2", "[10.1, 10.3]", "21.2", "88", "[81, 93]", "101", "[90, 111]", "7.4", "[6.8, 7.8]", "20.3", [],
  "Roll call alone", "0", "0", "3.3", "[3.2, 3.4]", "21.8", "103", "[102, 106]", "31", "[19, 42]", "15.0", "[14.2, 15.7]", "18.6", [],
  "Without caution", "1", "0", "2.7", "[2.6, 2.8]", "18.3", "103", "[102, 106]", "30", "[18, 39]", "17.2", "[16.5, 18.0]", "14.1", [],
  "Combined", "1", "0", "3.4", "[3.3, 3.7]", "21.4", "103", "[102, 106]", "30", "[18, 39]", "6.2", "[5.8, 6.7]", "14.7", [],
  table.hline(),
  table.cell(colspan: 14, align: left, "Statistics of healthy_removal_s are too low, because 1978 of 32832 crashes were never removed and count as removed at the trial's end, or have no value after a restart (at worst 216 of 264, for 12 of 48 lose large packets, Lifeguard)."),
)

// table: witness-combined-summary
// experiment: witness/combined
// version: 1
// profile: standard
// seeds: 1-12
// key: 9f6c3cbfed8d3a75
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto, auto,),
  align: (left, right, right, right, right, right, right, right, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("config"), strong("Crashes never removed"), strong("Of these by a healthy member"), strong("Median removal (s)"), strong("95 % interval"), strong("Mean removal (s)"), strong("p95 removal (s)"), strong("95 % interval"), strong("False removals"), strong("95 % interval"), strong("Evictions"), strong("95 % interval"), strong("Traffic (MB)")),
  table.hline(stroke: 0.5pt),
  "Lifeguard", "8", "0", "9.5", "[9.5, 9.6]", "20.2", "87", "[85, 89]", "119", "[110, 129]", "21.9", "[21.0, 22.8]", "20.9",
  "tuned8", "580", "12", "5.9", "[5.8, 6.1]", "38.4", "199", "[194, 204]", "30", "[29, 31]", "16.1", "[15.5, 16.7]", "19.8",
  "refined2", "218", "11", "2.9", "[2.9, 2.9]", "17.4", "89", "[83, 94]", "55", "[49, 60]", "21.2", "[20.2, 22.4]", "30.7",
  "refined4", "534", "14", "4.0", "[3.9, 4.0]", "30.3", "171", "[163, 174]", "38", "[35, 41]", "18.6", "[17.9, 19.5]", "24.2",
  "Witnesses", "9", "0", "10.0", "[9.9, 10.1]", "23.0", "95", "[87, 100]", "41", "[38, 44]", "19.1", "[18.3, 19.9]", "21.3",
  "Patience alone", "12", "1", "10.2", "[10.1, 10.2]", "21.2", "88", "[83, 93]", "103", "[91, 113]", "7.4", "[6.9, 7.9]", "20.3",
  "Roll call alone", "1", "0", "3.3", "[3.2, 3.4]", "21.8", "103", "[102, 105]", "31", "[19, 42]", "15.0", "[14.3, 15.8]", "18.7",
  "Without caution", "2", "0", "2.7", "[2.6, 2.8]", "18.3", "103", "[102, 106]", "30", "[18, 39]", "17.2", "[16.6, 17.9]", "14.1",
  "Combined", "1", "0", "3.4", "[3.3, 3.7]", "21.2", "103", "[102, 106]", "30", "[18, 39]", "6.3", "[5.8, 6.7]", "14.7",
  table.hline(),
)

// table: agreement-real-network-lists
// experiment: agreement/real-network
// version: 1
// profile: standard
// seeds: 1-60
// key: 73c796cafa3cfecf
#table(
  columns: (auto, auto, auto, auto, auto, auto, auto, auto, auto, 0fr,),
  align: (left, right, right, right, right, right, right, right, right,),
  stroke: none,
  table.hline(),
  table.header(strong("scenario"), strong("Crash removed, predicted (s)"), strong("Crash removed, measured (s)"), strong("False removals, predicted"), strong("False removals, measured"), strong("Time missing, predicted (s)"), strong("Time missing, measured (s)"), strong("Correct at the end, predicted"), strong("Correct at the end, measured"), []),
  table.hline(stroke: 0.5pt),
  "No fault", "–", "", "0.0", "0.0", "0.0", "0.0", "1.00", "1.00", [],
  "Process killed", "6.0", "6.3", "0.0", "0.0", "0.0", "0.0", "1.00", "1.00", [],
  "Machine vanishes", "6.0", "6.4", "0.0", "0.0", "0.0", "0.0", "1.00", "1.00", [],
  "20% loss", "–", "", "0.1", "0.0", "0.0", "0.0", "1.00", "1.00", [],
  "40% loss", "–", "", "2.4", "1.8", "1.4", "0.1", "0.97", "1.00", [],
  "60% loss", "–", "", "20.3", "29.0", "30.0", "25.8", "0.45", "0.50", [],
  "One member loses 60%", "–", "", "1.1", "0.5", "10.7", "17.0", "0.73", "0.83", [],
  "One without UDP, and a crash", "6.1", "6.1", "0.0", "0.0", "0.0", "0.0", "1.00", "1.00", [],
  "60 s one-way block", "–", "", "6.7", "6.5", "84.0", "88.1", "0.98", "0.83", [],
  "20 s partition", "–", "", "17.1", "23.3", "97.3", "98.0", "0.72", "0.83", [],
  "90 s partition", "–", "", "21.0", "21.0", "611.9", "614.7", "0.00", "0.00", [],
  "20 s pause", "–", "", "0.0", "0.0", "12.8", "12.6", "1.00", "1.00", [],
  "swim/live, 60% loss", "–", "", "29.2", "37.0", "42.5", "79.1", "0.33", "0.33", [],
  "Combined, 40% loss, and a crash", "6.9", "8.6", "4.0", "1.3", "1.0", "0.0", "0.95", "1.00", [],
  table.hline(),
  table.cell(colspan: 10, align: left, "Statistics of agreement lack the times of 172 of 840 runs, in which the lists still differed at the end (at worst 60 of 60, for 90 s partition)."),
)

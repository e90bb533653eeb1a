// The tables and the diagram of the paper on our detector. Every result comes from values.typ or from a generated table.

#import "template.typ": *

// Reading generated tables.

// rows-of returns the rows of a generated table as arrays of strings, without the header.
#let rows-of(path) = read(path).split("\n").filter(line => line.starts-with("  \"")).map(line => eval("(" + line + ")").filter(cell => type(cell) == str))

// row-of returns the cells that follow the given labels. A missing row fails the build.
#let row-of(rows, ..labels) = {
  let count = labels.pos().len()
  let found = rows.find(row => row.slice(0, count) == labels.pos())
  if found == none { panic("no generated row starts with " + labels.pos().join(", ")) }
  found.slice(count)
}

#let summary = rows-of("tables/witness-combined-summary.typ")
#let scenarios = rows-of("tables/witness-combined-scenarios.typ")
#let settings = rows-of("tables/witness-combined-settings.typ")
#let stress = rows-of("tables/witness-stress.typ")
#let processes = rows-of("tables/witness-combined-processes-processes.typ")
#let real-network = rows-of("tables/agreement-real-network-lists.typ")

#let scenario-names = scenarios.map(row => row.first()).dedup()
#let whole(text) = typeset(str(int(calc.round(float(text)))))

// overall, in-scenario, stressed, real and on-network each return one cell, by the name of its column.
#let overall(column, config) = row-of(summary, config).at((unremoved: 0, median: 2, mean: 4, false-removals: 7, evictions: 9, traffic: 11).at(column))
#let in-scenario(column, name, config) = row-of(scenarios, name, config).at((removal: 1, false-removals: 2, evictions: 3).at(column))
#let stressed(column, name, config) = row-of(stress, name, config).at((removal: 1, false-removals: 2, evictions: 3, peak: 4).at(column))
#let real(column, name, detector) = row-of(processes, name, detector).at((median: 1, longest: 3, false-removals: 4, evictions: 5).at(column))
#let on-network(column, name) = row-of(real-network, name).at((predicted-removal: 0, removal: 1, predicted-false-removals: 2, false-removals: 3).at(column))

// together is the median removal time, or a bound of its CI, when "one", "two", "four" or "half" of the members crash at once.
#let together-configs = ("Lifeguard", "Combined", "Without caution")
#let together(crashes, config, of: "measured") = field("witness/together.removal-" + crashes, of).split(", ").at(together-configs.position(c => c == config))

// at-healthy is the number of false positives that healthy members report per trial.
#let at-healthy(config) = row-of(settings, config).at(4)

// slower-scenarios are those in which the combined detector's mean removal time exceeds Lifeguard's.
#let slower-scenarios = scenario-names.filter(name => float(in-scenario("removal", name, "Combined")) > float(in-scenario("removal", name, "Lifeguard")))

// worst-slowdown is the largest ratio of a configuration's mean removal time in one scenario to Lifeguard's.
#let worst-slowdown(config) = calc.round(digits: 1,
  calc.max(..scenario-names.map(name => float(in-scenario("removal", name, config)) / float(in-scenario("removal", name, "Lifeguard")))))

// stall-scenarios have a slow, pause or cpu_exhaustion fault that stalls processes, but not their whole machines.
#let stall-scenarios = (
  "14 of 53 blocked", "19 of 86 blocked, with loss", "14 of 68 throttled", "15 of 88 hardly ever run", "8 of 82 paused once",
  "35 of 59 blocked", "48 join 24 during loss", "mass crash, then overload", "5 of 40 collect garbage", "6 of 40 swap",
  "6 of 40 blocked repeatedly", "6 of 48 stall for 2 to 5 s", "4 of 24 stall, recover, crash",
)

// evictions-prevented is Lifeguard's evictions minus the combined detector's, summed over the named scenarios.
#let evictions-prevented(names) = names.map(name => float(in-scenario("evictions", name, "Lifeguard")) - float(in-scenario("evictions", name, "Combined"))).sum()

// percent-with-ci prints a claim's percentage: "36% (CI: 35% to 39%)".
#let percent-with-ci(id) = {
  let (value, low, high) = ("measured", "low", "high").map(part => whole(field(id, part)))
  [#value% (CI: #low% to #high%)]
}

// Tables.

#let spanning(columns, body) = table.cell(colspan: columns, align: center, body)
#let faint(interval) = text(fill: luma(90), size: 0.9em, interval.replace(" ", "\u{a0}"))

#let together-table(caption) = small(caption: with-source(caption, "witness/together"), placement: none, ruled(
  ([crashes], ..together-configs.map(config => spanning(2, config))),
  (one: [1], two: [2], four: [4], half: [24]).pairs().map(((crashes, label)) => (label, together-configs.map(config => (
    together(crashes, config), faint("[" + ("low", "high").map(bound => together(crashes, config, of: bound)).join(", ") + "]"),
  )))),
  columns: (1fr,) + (auto,) * 6,
  align: (left,) + (right, left) * 3,
))

#let tuned-names = (tuned8: "Tuned for accuracy", refined2: "Tuned for speed", refined4: "Tuned in between")

#let summary-table(caption) = small(caption: with-source(caption, "witness/combined"), scope: "parent", ruled(
  ([], spanning(2)[crashes never removed], spanning(5)[removal time (s)], spanning(2)[false removals], spanning(2)[evictions], [traffic],
    [detector], [anywhere], [by healthy], spanning(2)[median], [mean], spanning(2)[95th percentile], spanning(2)[per trial], spanning(2)[per trial], [(MB)]),
  summary.filter(row => row.first() != "Witnesses").map(((config, unremoved, by-healthy, median, median-ci, mean, p95, p95-ci, removals, removals-ci, evictions, evictions-ci, traffic)) => (
    tuned-names.at(config, default: config), unremoved, by-healthy, median, faint(median-ci), mean, p95, faint(p95-ci), removals, faint(removals-ci), evictions, faint(evictions-ci), traffic,
  ).map(cell => if config == "Combined" { strong(cell) } else { cell })),
  columns: (1fr,) + (auto,) * 12,
  inset: (x: 5pt, y: 2.2pt),
  align: (left, right, right, right, left, right, right, left, right, left, right, left, right),
))

// paired puts each of Lifeguard's numbers next to the combined detector's, which is bold where it is higher.
#let paired(lifeguard, combined) = lifeguard.zip(combined).map(((theirs, ours)) => (
  typeset(theirs), if float(ours) > float(theirs) { strong(typeset(ours)) } else { typeset(ours) },
))

#let paired-table(caption, heads, rows) = small(caption: caption, text(size: 7.5pt, ruled(
  ([], ..heads.map(head => spanning(2, head)), [scenario], ..([L], [C]) * heads.len()),
  rows,
  columns: (1fr,) + (auto,) * 2 * heads.len(),
  inset: (x: 2.7pt, y: 2pt),
  align: (left,) + (right + bottom,) * 2 * heads.len(),
)))

#let scenario-table(caption) = {
  let row(name) = {
    let cells(config) = (in-scenario("removal", name, config), whole(in-scenario("false-removals", name, config)).replace(",", ""), in-scenario("evictions", name, config))
    (name, paired(cells("Lifeguard"), cells("Combined")))
  }
  let others = scenario-names.filter(name => name not in stall-scenarios)
  paired-table(with-source(caption, "witness/combined"), ([mean\ removal (s)], [false\ removals], [evictions]), (stall-scenarios.map(row), table.hline(stroke: 0.4pt), others.map(row)))
}

#let stress-table(caption) = paired-table(with-source(caption, "witness/stress"), ([median\ removal (s)], [false\ removals], [evictions]), stress.map(row => row.first()).dedup().map(name => {
  let cells(config) = ("removal", "false-removals", "evictions").map(column => stressed(column, name, config))
    .map(cell => if float(cell) >= 1000 { whole(cell).replace(",", "") } else { cell })
  (name, paired(cells("Lifeguard"), cells("Combined")))
}))

#let process-table(caption) = small(caption: with-source(caption, "witness/combined-processes"), ruled(
  ([], spanning(3)[removal time (s)], [false], [], [detector], spanning(2)[median], [longest], [removals], [evictions]),
  processes.map(row => row.first()).dedup().map(name => (
    table.cell(colspan: 6, emph(name)),
    processes.filter(row => row.first() == name).map(((_, detector, _, median, median-ci, longest, removals, evictions, _)) => (
      h(1em) + detector, median, faint(median-ci), longest, removals, evictions,
    )),
  )),
  columns: (1fr,) + (auto,) * 5,
  align: (left, right, left, right, right, right),
))

// The diagram. Places are pairs of lengths from the top left.

#let (blue, orange, green, gray) = ("#0072b2", "#d55e00", "#009e73", "#777777").map(rgb)
#let segment(from, to) = place(top + left, line(start: from, end: to, stroke: 0.6pt))
#let note-at(at, body) = place(top + left, dx: at.first(), dy: at.last(), text(size: 7pt, body))
#let arrow(from, to) = {
  let angle = calc.atan2((to.first() - from.first()).pt(), (to.last() - from.last()).pt())
  segment(from, to)
  for turn in (-20deg, 20deg) {
    segment(to, (to.first() - 1.4mm * calc.cos(angle + turn), to.last() - 1.4mm * calc.sin(angle + turn)))
  }
}

// mechanism-diagram follows a failed probe down the left column. Each way out is on the right.
#let mechanism-diagram = box(width: 82.5mm, height: 85mm, {
  set par(justify: false, first-line-indent: 0pt, leading: 0.4em)
  let (width, height, pitch, right-x) = (34mm, 10mm, 15mm, 48.5mm)
  let node(x, row, color, body) = place(top + left, dx: x, dy: row * pitch,
    box(width: width, height: height, radius: 1mm, inset: 1mm, stroke: 0.7pt + color, fill: color.lighten(92%),
      align(center + horizon, text(size: 7pt, hyphenate: false, body))))
  let down(row, label) = {
    arrow((width / 2, row * pitch + height), (width / 2, (row + 1) * pitch))
    note-at((width / 2 + 1.2mm, row * pitch + height + 1.5mm), label)
  }
  let out(row, to-row, label, color, body) = {
    arrow((width, row * pitch + height / 2), (right-x, to-row * pitch + height / 2))
    note-at((width + 1.5mm, row * pitch + height / 2 - 2.6mm), label)
    node(right-x, to-row, color, body)
  }
  node(0mm, 0, gray)[A probe gets no ack]
  down(0)[]
  node(0mm, 1, orange)[*Patience:* did the kernel accept a TCP connection?]
  out(1, 1, [yes], orange)[Flag the target as stalled, and wait for up to 60 s]
  down(1)[no]
  node(0mm, 2, green)[*Caution:* has the target refuted in the last 60 s?]
  out(2, 2, [yes], green)[Suspect it as Lifeguard does, and vote if that times out]
  down(2)[no]
  node(0mm, 3, blue)[*Roll call:* others ping the target, 4, 8, 16, … at a time]
  out(3, 3, [otherwise], blue)[One ack ends the vote. With no majority, retry for a while]
  down(3)[a majority sends nacks]
  node(0mm, 4, green)[*Caution:* is another silent member also up for a vote?]
  out(4, 4, [yes], green)[Suspect it as Lifeguard does, and vote again if that times out]
  down(4)[no]
  node(0mm, 5, blue)[Declare the target dead, and tell every member directly]
})

// The tables and drawings of witness.typ. Every current result comes from values.typ.

#import "template.typ": *

#let held(id) = "witness/held-out." + id
#let list-of(id, part: "measured") = entry(id).at(part).split(", ")
#let numbers(id) = list-of(id).map(float)

// padded gives a number at least so many decimals, so that those of a column look alike.
#let padded(text, decimals) = {
  let (whole, ..fraction) = text.split(".")
  let digits = fraction.sum(default: "")
  whole + "." + digits + "0" * calc.max(0, decimals - digits.len())
}

// shown rounds a number to at most three significant digits, or to a whole number from 100 up.
#let shown(text) = {
  let value = float(text)
  typeset(if value >= 100 { str(int(calc.round(value))) } else if text.match(regex("[.][0-9]{2}")) == none { text }
    else if value == 0 { "0" } else { padded(rounded(text, 3), if value < 10 { 2 } else { 1 }) })
}

#let spanning(columns, body) = table.cell(colspan: columns, align: center, body)
#let large(id, at) = typeset(str(calc.round(numbers("witness/large." + id).at(at))))

// The variants of witness/rival, in the order of its lists.
#let variants = (
  lifeguard: [default Lifeguard],
  tuned8: [setting 8],
  witness: [Witnesses],
  patient: [Patience],
  rollcall: [roll call],
  grace: [roll call with grace],
  tuned-witness: [Witnesses on setting 8],
  tuned-patient: [Patience on setting 8],
)
#let rival(id) = "witness/rival." + id

// measured and score are like v and vi, but keep trailing zeros.
#let measured(id) = field(rival(id), "measured")
#let score(id) = measured(id) + "\u{a0}[" + field(rival(id), "low") + ",\u{a0}" + field(rival(id), "high") + "]"

// The roll call's false removal ratios at equal tail under the earlier edge rule, which the code no longer computes.
// The committed one is witness/rival.false-rollcall in paper/values.json at 949f9072.
#let earlier = (committed: [0.61~\[0.40,~0.79\]], larger-baseline: [0.20~\[0.13,~2.40\]])

#let element(id, variant, part: "measured") = list-of(rival(id), part: part).at(variants.keys().position(name => name == variant))
#let plain(id, variant) = typeset(element(id, variant))
#let plain-interval(id, variant) = plain(id, variant) + " [" + ("low", "high").map(part => element(id, variant, part: part)).join(", ") + "]"

// long-cut-share is the long partition's percentage of the false removals in all 30 scenarios.
// It is rounded to a multiple of 5, because its inputs are rounded.
#let long-cut-share(variant) = 5 * calc.round(100 * float(element("false-long-cut", variant)) / (30 * float(element("false-per-trial", variant))) / 5)

// The outcomes aren't in values.typ. They come from the summary that `repro run witness/rival` prints.
#let scores-table(caption) = small(caption: caption, scope: "parent", ruled(
  ([], [], spanning(2)[false removals], spanning(2)[evictions], [absence], [variant], [outcome], [tail], [mean], [tail], [mean], [tail]),
  (tuned-patient: [*wins*], rollcall: [*wins*], patient: [mixed], grace: [unclear], tuned-witness: [unclear], witness: [loses]).pairs().map(((name, outcome)) => (
    variants.at(name), outcome, ..("false", "false-mean", "evictions", "evictions-mean", "absence").map(id => score(id + "-" + name)),
  )),
  columns: (auto, auto) + (1fr,) * 5,
  align: (left, left) + (center,) * 5,
))

#let counts-table(caption) = small(caption: caption, scope: "parent", ruled(
  ([], spanning(3)[ratio to the default], spanning(2)[false removals], [evictions], [detection], spanning(2)[mean removal time (s)],
    [variant], [tail latency], [mean latency], [bytes], [all], [long partition], [all], [time (s)], [2 of 3 crash], [38 of 48 crash]),
  variants.pairs().map(((name, label)) => (
    label, ..("tail", "mean", "bytes").map(id => if name == "lifeguard" [–] else { measured(id + "-" + name) }),
    plain-interval("false-per-trial", name), plain("false-long-cut", name), plain-interval("evictions-per-trial", name),
    ..("detection", "removal-lost-majority", "removal-most-crash").map(id => plain(id, name)),
  )),
  columns: (1fr,) + (auto,) * 9,
  align: (left,) + (right,) * 9,
))

// weak is one variant's value in witness/roll-call.
#let weak(id, variant) = list-of("witness/roll-call." + id).at((lifeguard: 0, fixed: 1, scaled: 2, grace: 3).at(variant))

#let roll-call-table(caption) = small(caption: caption, ruled(
  ([], [default], spanning(3)[roll call, by hold time], [], [Lifeguard], [130], $2n$, [$2n$ with grace]),
  (
    ([Evictions], (evictions-short-stalls: [6 of 48 stall for 2 to 5 s])),
    ([False removals, with 7 of 48 partitioned], (false-cut60: [for 60 s], false-cut120: [for 120 s], false-cut150: [for 150 s])),
    ([Removal time (s)], (removal-two-of-three: [2 of 3 crash], removal-half-crash: [24 of 48 crash], removal-half-of-128: [64 of 128 crash])),
    ([Total traffic (MB)], (sent-half-of-128: [64 of 128 crash])),
    ([Peak traffic of one member (kB/s)], (peak-large: [25 of 500 crash])),
  ).map(((metric, rows)) => (
    table.cell(colspan: 5, emph(metric)),
    rows.pairs().map(((id, label)) => (h(1em) + label, list-of("witness/roll-call." + id))),
  )),
  columns: (1fr,) + (auto,) * 4,
  align: (left,) + (right,) * 4,
))

// Row labels by claim ID, so that rewording a claim's statement can't break the table.
#let ablations = (
  nacks: ([Require nacks (16 blocked)], [false removals]),
  three: ([Three witnesses, not two (8 partitioned)], [false removals]),
  decay: ([Require fewer over time (3 of 5 crash)], [removal (s)]),
  keeping: ([Keep unwitnessed deaths local (2 of 16 partitioned)], [false removals]),
  repeating: ([Piggyback deaths on nacks (50% loss)], [removal (s)]),
  spares: ([Prefer unsuspected witnesses (48 crash)], [removal (s)]),
  lead: ([Start early after a failed probe (no other fault)], [removal (s)]),
  lag: ([Start late otherwise (25 of 256 crash)], [messages]),
  back-off: ([Back off after silence (40 blocked)], [impaired marked dead]),
)

#let ablations-table(caption) = small(caption: caption, ruled(
  ([mechanism (fault)], [metric], [without], [with]),
  claims("witness/ablations.").map(((id, _)) => (..ablations.at(id.split(".").last()), v(id + "-without"), v(id + "-whole"))),
  columns: (1fr, 19mm, auto, auto),
  align: (left, left, right, right),
))

// The scenarios of witness/patience, in the order of their definition.
#let patient(id) = "witness/patience." + id
#let stalls = claims(patient("machine-")).map(((id, _)) => id.slice(patient("machine-").len()))
#let stall(id, name) = shown(list-of(patient(id)).at(stalls.position(s => s == name)))

// Drawing. Places are pairs of lengths from the top left.

#let (blue, orange, grey) = ("#0072b2", "#d55e00", "#777777").map(rgb)
#let segment(from, to, stroke) = place(top + left, line(start: from, end: to, stroke: stroke))
#let words(at, body, side: center, fill: black) = place(top + left, dx: at.first() - (center: 20mm, left: 0mm, right: 40mm).at(repr(side)), dy: at.last(),
  box(width: 40mm, align(side, text(size: 7pt, fill: fill, body))))
#let arrow(from, to, colour) = {
  let angle = calc.atan2((to.first() - from.first()).pt(), (to.last() - from.last()).pt())
  segment(from, to, 0.6pt + colour)
  for turn in (-20deg, 20deg) {
    segment(to, (to.first() - 1.4mm * calc.cos(angle + turn), to.last() - 1.4mm * calc.sin(angle + turn)), 0.6pt + colour)
  }
}

// rule-diagram shows a last probe, and below it the demand over time.
#let rule-diagram = box(width: 82mm, height: 67mm, {
  set par(justify: false, first-line-indent: 0pt)
  let (accuser, helpers, suspect) = (6mm, (14mm, 16mm, 18mm), 27mm)
  for y in (accuser, ..helpers) { segment((13mm, y), (82mm, y), 0.4pt + grey) }
  segment((13mm, suspect), (82mm, suspect), (paint: grey, thickness: 0.4pt, dash: "dotted"))
  for (y, who) in ((accuser, [prober]), (16mm, [witnesses]), (suspect, [suspect])) { words((0mm, y - 1mm), who, side: left) }
  arrow((17mm, accuser), (19mm, suspect), black)
  words((19mm, suspect + 1.2mm), [ping, UDP and TCP])
  for (i, y) in helpers.enumerate() {
    arrow((23mm + i * 2mm, accuser), (25mm + i * 2.5mm, y), black)
    arrow((33mm + i * 2mm, y), (35mm + i * 2mm, suspect), black)
    arrow((48mm + i * 2mm, y), (50mm + i * 2.5mm, accuser), blue)
    arrow((68mm, accuser), (76mm - i * 3mm, y), orange)
  }
  words((26mm, 2mm), [3 ping-reqs])
  words((44mm, suspect + 1.2mm), [pings; no ack])
  words((52mm, 2mm), [3 nacks], fill: blue)
  words((72mm, 2mm), [dead message], fill: orange)

  let x(steps) = 28mm + steps * 16mm
  let y(demand) = 60mm - demand * 6.5mm
  arrow((13mm, y(0)), (82mm, y(0)), grey)
  for demand in (1, 2, 3) {
    let from = x(3 - demand)
    segment((from, y(demand)), (from + 16mm, y(demand)), 1.2pt + blue)
    segment((from + 16mm, y(demand)), (from + 16mm, y(demand - 1)), 0.5pt + blue)
    words((from + 8mm, y(demand) - 3mm), if demand == 1 [1 nack] else [#demand nacks], fill: blue)
  }
  segment((x(0), y(0)), (x(0), y(3)), (paint: grey, thickness: 0.5pt, dash: "dashed"))
  words((82mm, y(0) - 3mm), [time], side: right, fill: grey)
  words((0mm, y(2)), [nacks required], side: left)
  for (steps, label) in ([Lifeguard's timeout], $+ s$, $+ 2s$, [$+ 3s$: none]).enumerate() {
    segment((x(steps), y(0)), (x(steps), y(0) + 1mm), 0.4pt + grey)
    words((x(steps), y(0) + 1.8mm), label)
  }
})

// The tables and drawings of witness.typ. Every number comes from values.typ.

#import "template.typ": *

#let held(id) = "witness/held-out." + id
#let list-of(id, part: "measured") = entry(id).at(part).split(", ")
#let numbers(id) = list-of(id).map(float)

// The families, in the order of their definition, which is that of every list.
#let families = claims(held("verdict-")).enumerate().map(((at, (id, e))) => (
  at: at,
  name: id.slice(held("verdict-").len()),
  label: e.statement.split(": ").slice(0, 2).join(": "),
))
#let family(name) = families.find(f => f.name == name)

// of is a family's element of a list, and of-interval the same with its 95 % interval.
#let shown(text) = {
  let value = float(text)
  typeset(if value >= 100 { str(int(calc.round(value))) } else if text.match(regex("[.][0-9]$")) != none { text } else { rounded(text, 3) })
}
#let of(id, name) = shown(list-of(held(id)).at(family(name).at))
#let of-interval(id, name) = {
  let ends = ("low", "high").map(part => list-of(held(id), part: part).at(family(name).at))
  of(id, name) + if ends.first() != ends.last() { " [" + ends.map(shown).join(", ") + "]" }
}

// An aim is met, missed or open in a family, or is none there.
#let outcome(aim, f) = values.at(held(aim + "-" + f.name), default: (verdict: none)).verdict
#let aims = ("hundredth", "fewer", "verdict", "bytes", "removal")
#let where(aim, ..verdicts) = families.filter(f => outcome(aim, f) in verdicts.pos())
#let judged(aim) = where(aim, "reproduced", "not_reproduced", "undecided")
#let met(aim) = where(aim, "reproduced").len()
#let misses-first = families.sorted(key: f => {
  let all = aims.map(aim => outcome(aim, f))
  if "not_reproduced" in all { 0 } else if "undecided" in all { 1 } else if outcome("hundredth", f) != none { 2 } else { 3 }
})

#let aim-cell(aim, f) = {
  let is = outcome(aim, f)
  if is == none { return [–] }
  let id = held(aim + "-" + f.name)
  let number = if entry(id).measured == "" { [0 of 0] } else if aim in ("verdict", "bytes") { v(id) } else { v(id, digits: 2) }
  if is == "not_reproduced" { strong(number) } else if is == "undecided" { emph[#number?] } else { number }
}

#let spanning(columns, body) = table.cell(colspan: columns, align: center, body)

#let aims-table(caption) = small(caption: caption, scope: "parent", ruled(
  ([], [], spanning(4)[false positives a trial], spanning(4)[witnesses, in % of the baseline],
    [family], [fault], [Lifeguard], [tuned], [β = 30], [witnesses], [FP], [tuned], [verdict], [bytes]),
  misses-first.map(f => (
    f.name.replace("-", " "), f.label, of-interval("fp-lan", f.name), of("fp-tuned", f.name),
    shown(list-of("witness/curves.fp-a4-b30").at(f.at)), of-interval("fp-witness", f.name),
    ..("hundredth", "fewer", "verdict", "bytes").map(aim => aim-cell(aim, f)),
  )),
  columns: (auto, 1fr) + (auto,) * 8,
  align: (left, left) + (right,) * 8,
))

#let costs-table(caption) = small(caption: caption, scope: "parent", ruled(
  ([], spanning(2)[FP at healthy], spanning(2)[on impaired], spanning(2)[flaps], spanning(3)[removal, median (s)], spanning(3)[removal, 99th percentile (s)],
    [family], [L], [W], [L], [W], [L], [W], [L], [T], [W], [L], [T], [W]),
  misses-first.map(f => (
    f.name.replace("-", " "),
    ..("at-healthy", "impaired", "flaps").map(m => ("lan", "witness").map(c => of(m + "-" + c, f.name))).flatten(),
    ..("lan", "tuned", "witness").map(c => of("removal-" + c, f.name)),
    ..("lan", "tuned", "witness").map(c => {
      let cut-short = numbers(held("unremoved-" + c)).at(f.at) >= 10 // a hundredth of the crashes
      (if cut-short { "≥ " } else { "" }) + of("tail-" + c, f.name)
    }),
  )),
  columns: (1fr,) + (12mm,) * 12,
  align: (left,) + (right,) * 12,
))

#let ablations-table(caption) = small(caption: caption, ruled(
  ([part (fault)], [measure], [without], [with]),
  claims("witness/ablations.").map(((id, e)) => {
    let (part, what) = e.statement.split(": this part lowers the ")
    (part, ("removal time": "removal (s)", "verdicts on impaired members": "on impaired").at(what, default: what), v(id + "-without"), v(id + "-whole"))
  }),
  columns: (1fr, 19mm, auto, auto),
  align: (left, left, right, right),
))

// The families of witness/further, in the order of their definition.
#let further-families = ("3 members", "5 members", "7 members", "scale-out", "one bridge", "four bridges", "WAN", "two faults", "MTU")
#let further(id, name) = shown(list-of("witness/further." + id).at(further-families.position(f => f == name)))

#let further-table(caption) = small(caption: caption, ruled(
  ([], spanning(4)[false positives], spanning(2)[at healthy], [verdict], [family], [L], [β 12], [β 30], [W], [L], [W], [% of L]),
  further-families.map(name => (
    name, ..("fp-lan", "fp-b12", "fp-b30", "fp-witness", "at-healthy-lan", "at-healthy-witness", "verdict").map(id => further(id, name)),
  )),
  columns: (1fr,) + (auto,) * 7,
  align: (left,) + (right,) * 7,
))

// The families of witness/patience, in the order of their definition.
#let patient(id) = "witness/patience." + id
#let stalls = claims(patient("machine-")).enumerate().map(((at, (id, e))) => (
  at: at,
  name: id.slice(patient("machine-").len()),
  label: e.statement.split(": ").slice(0, 2).join(": "),
))
#let stall(id, name) = shown(list-of(patient(id)).at(stalls.find(f => f.name == name).at))
#let stalls-with(aim, ..verdicts) = stalls.filter(f => values.at(patient(aim + "-" + f.name), default: (verdict: none)).verdict in verdicts.pos())

#let patience-table(caption) = small(caption: caption, scope: "parent", ruled(
  ([], [], spanning(3)[flaps a trial], spanning(3)[false positives], spanning(4)[patience, in % of Lifeguard],
    [family], [fault], [L], [W], [P], [L], [W], [P], [flaps], [machine], [process], [bytes]),
  stalls.map(f => (
    f.name.replace("-", " "), f.label,
    ..("flaps", "fp").map(m => ("lan", "witness", "patient").map(c => stall(m + "-" + c, f.name))).flatten(),
    ..("tenth", "machine", "process").map(aim => {
      let id = patient(aim + "-" + f.name)
      if id not in values { return [–] }
      let number = str(calc.round(float(entry(id).measured)))
      (not_reproduced: strong(number), undecided: emph[#number?]).at(entry(id).verdict, default: number)
    }),
    stall("bytes", f.name),
  )),
  columns: (auto, 1fr) + (auto,) * 10,
  align: (left, left) + (right,) * 10,
))

// Drawing. Places are pairs of lengths from the top left.

#let (blue, orange, green, grey) = ("#0072b2", "#d55e00", "#009e73", "#777777").map(rgb)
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
  for (y, who) in ((accuser, [accuser]), (16mm, [helpers]), (suspect, [suspect])) { words((0mm, y - 1mm), who, side: left) }
  arrow((17mm, accuser), (19mm, suspect), black)
  words((19mm, suspect + 1.2mm), [ping, UDP and TCP])
  for (i, y) in helpers.enumerate() {
    arrow((23mm + i * 2mm, accuser), (25mm + i * 2.5mm, y), black)
    arrow((33mm + i * 2mm, y), (35mm + i * 2mm, suspect), black)
    arrow((48mm + i * 2mm, y), (50mm + i * 2.5mm, accuser), blue)
    arrow((68mm, accuser), (73mm + i * 1.5mm, y), orange)
  }
  words((26mm, 2mm), [3 ping-reqs])
  words((44mm, suspect + 1.2mm), [pings; no ack])
  words((52mm, 2mm), [3 nacks], fill: blue)
  words((72mm, 2mm), [verdict, gossiped], fill: orange)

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
  words((0mm, y(2)), [a verdict needs], side: left)
  for (steps, label) in ([Lifeguard's timeout], $+ s$, $+ 2s$, [$+ 3s$: none]).enumerate() {
    segment((x(steps), y(0)), (x(steps), y(0) + 1mm), 0.4pt + grey)
    words((x(steps), y(0) + 1.8mm), label)
  }
})

// curves has a panel for each family: false positives against the tail of detection, both on logarithmic axes.
#let curves = {
  set par(justify: false, first-line-indent: 0pt)
  let lines = (
    (colour: orange, label: [Lifeguard, β = 3, 6, 12, 30, 60], through: ("a4-b3", "lan", "a4-b12", "a4-b30", "a4-b60")),
    (colour: green, label: [Lifeguard, α = 4, 6, 8], through: ("lan", "a6-b6", "a8-b6")),
    (colour: blue, label: [witnesses, α = 4, 6], through: ("witness", "witness-a6")),
  )
  let (width, height, margin, floor) = (21mm, 21mm, 6.5mm, 0.01)
  let panel(f) = box(width: 28.5mm, height: 31mm, {
    let point(config) = ("tail-", "fp-").map(m => numbers("witness/curves." + m + config).at(f.at))
    let tails = lines.map(l => l.through.map(c => point(c).first())).flatten()
    let (least, most) = (calc.floor(calc.min(..tails) * 0.95), calc.ceil(calc.max(..tails) * 1.05))
    let place-of((tail, fp)) = (
      margin + width * calc.ln(tail / least) / calc.ln(most / least),
      4mm + height * (1 - calc.log(calc.max(fp, floor) / floor) / 5.6),
    )
    words((margin + width / 2, 0.5mm), f.name.replace("-", " "))
    for (fp, label) in ((0, [0]), (1, [1]), (10, [10]), (100, [100]), (1000, [1,000])) {
      let y = place-of((least, fp)).last()
      segment((margin, y), (margin + width, y), 0.3pt + luma(if fp == 0 { 120 } else { 215 }))
      words((margin - 0.7mm, y - 0.8mm), text(size: 6pt, label), side: right, fill: grey)
    }
    words((margin, height + 5.3mm), text(size: 6pt)[#least s], side: left, fill: grey)
    words((margin + width, height + 5.3mm), text(size: 6pt)[#most s], side: right, fill: grey)
    for l in lines {
      let places = l.through.map(c => place-of(point(c)))
      for (from, to) in places.windows(2) { segment(from, to, 0.6pt + l.colour) }
      for (x, y) in places {
        place(top + left, dx: x - 0.6mm, dy: y - 0.6mm, if l.colour == blue { square(size: 1.2mm, fill: blue) } else { circle(radius: 0.6mm, fill: l.colour) })
      }
    }
    let (x, y) = place-of(point("lan"))
    place(top + left, dx: x - 1mm, dy: y - 1mm, circle(radius: 1mm, stroke: 0.5pt))
  })
  align(left, text(size: 8pt, fill: grey)[↑ False positives a trial])
  grid(columns: 6, ..misses-first.map(panel))
  align(right, text(size: 8pt, fill: grey)[95th percentile of the time to remove a crashed member →])
  text(size: 8pt, lines.map(l => text(fill: l.colour, [#if l.colour == blue [■] else [●] #l.label])).join(h(1.5em)) + h(1.5em) + [○ the default])
}

// trade-off has a panel for each family with stalls: flaps against the median time to the verdict on a crashed machine.
#let trade-off = {
  set par(justify: false, first-line-indent: 0pt)
  let (width, height, margin, longest) = (26mm, 19mm, 6.5mm, 90)
  let panel(f) = box(width: 35mm, height: 29mm, {
    let point(config) = ("verdict-", "flaps-").map(m => numbers(patient(m + config)).at(f.at))
    let most = calc.ceil(calc.max(..("lan", "a16", "a40", "witness", "patient").map(c => point(c).last())))
    let place-of((seconds, flaps)) = (margin + width * seconds / longest, 4mm + height * (1 - flaps / most))
    let dot(config, shape) = {
      let (x, y) = place-of(point(config))
      place(top + left, dx: x - 0.7mm, dy: y - 0.7mm, shape)
    }
    words((margin + width / 2, 0.5mm), f.name.replace("-", " "))
    for flaps in (0, most) {
      let y = place-of((0, flaps)).last()
      segment((margin, y), (margin + width, y), 0.3pt + luma(if flaps == 0 { 120 } else { 215 }))
      words((margin - 0.7mm, y - 0.8mm), text(size: 6pt)[#flaps], side: right, fill: grey)
    }
    for seconds in (0, 30, 60, 90) {
      words((place-of((seconds, 0)).first(), height + 5.3mm), text(size: 6pt)[#seconds s], fill: grey)
    }
    let lifeguard = ("lan", "a16", "a40")
    for (from, to) in lifeguard.map(c => place-of(point(c))).windows(2) { segment(from, to, 0.6pt + green) }
    for config in lifeguard { dot(config, circle(radius: 0.7mm, fill: green)) }
    dot("witness", square(size: 1.4mm, fill: blue))
    dot("patient", rotate(45deg, square(size: 1.4mm, fill: orange)))
  })
  grid(columns: 5, ..stalls-with("tenth", "reproduced", "not_reproduced", "undecided").map(panel))
  text(size: 8pt, (text(fill: green)[● Lifeguard, α = 4, 16, 40], text(fill: blue)[■ witnesses], text(fill: orange)[◆ patience]).join(h(1.5em)))
}

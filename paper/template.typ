// Page layout for the papers, and the functions that read generated results.
//
// values.typ, scorecard.json, scorecard.svg, repro.lock, figures/ and tables/ are written by `repro all`.
// Don't edit them. values.typ defines
//
//   #let values = (
//     "DIRECTORY/EXPERIMENT.VALUE": (measured: "1.58", low: "1.55", high: "1.61",
//       published: "1.582", unit: "periods", known: "analytic",
//       verdict: "reproduced", statement: "…", location: "…", reason: "…"),
//     …
//   )
//
// with one entry for each claim, named experiment.claim, and one for each
// number that a definition declares for prose. All fields are strings, and are
// empty if they don't apply. An unknown name, a missing figure or an unmeasured
// value fails the build, so that a paper can't silently omit a result.

#import "values.typ": values

#let entry(id) = {
  if id not in values {
    panic("values.typ has no " + id + "; run `repro all`, or correct the name")
  }
  values.at(id)
}

#let field(id, name) = {
  let value = entry(id).at(name, default: "")
  if value == "" {
    panic(id + " has no " + name + "; run its experiment, or check that its claim defines this field")
  }
  value
}

// typeset writes a number of the run as a printer does: a true minus, and a power
// of ten for an exponent.
#let typeset(text) = {
  let raised = ("-": "⁻", "0": "⁰", "1": "¹", "2": "²", "3": "³", "4": "⁴", "5": "⁵", "6": "⁶", "7": "⁷", "8": "⁸", "9": "⁹")
  text
    .replace(regex("(\\d)e([+-]?)0*(\\d+)"), m => {
      let exponent = m.captures.at(1).replace("+", "") + m.captures.at(2)
      m.captures.at(0) + "·10" + exponent.clusters().map(c => raised.at(c)).join()
    })
    .replace(regex("^\\d{4,}$"), m => m.text.clusters().rev().chunks(3).map(c => c.rev().join()).rev().join(","))
    .replace(">=", "≥")
    .replace(">>", "≫")
    .replace(regex("(^|[ \\[])-(\\d)"), m => m.captures.at(0) + "−" + m.captures.at(1))
}

// rounded is a number with so many digits that count: "65.38" is 65.4. Other text stays.
#let rounded(text, digits) = {
  let (first, ..rest) = text.split(" ")
  if first in ("≥", "≤") { return first + "\u{a0}" + rounded(rest.join(" "), digits) }
  if text.match(regex("^-?[0-9]+[.][0-9]+$")) == none { return text }
  let value = float(text)
  if value == 0 { return "0" }
  str(calc.round(value, digits: digits - 1 - int(calc.floor(calc.log(calc.abs(value))))))
}

// fixed is a number with so many decimals, including trailing zeros: 2.7 with two is "2.70".
#let fixed(value, decimals) = {
  let (whole, ..fraction) = str(calc.round(float(value), digits: decimals)).split(".")
  let digits = fraction.sum(default: "")
  whole + if decimals > 0 { "." + digits + "0" * (decimals - digits.len()) }
}

// bracketed joins the ends of an interval, of which either may be unbounded.
#let bracketed(low, high) = (if low.ends-with("∞") { "(" } else { "[" }) + low + ",\u{a0}" + high + (if high.ends-with("∞") { ")" } else { "]" })

// interval is a confidence interval for a table's cell.
#let interval(low, high) = text(fill: luma(90), size: 0.9em, bracketed(low, high))

// v prints the measured value, pub the published one, with three digits unless told.
#let v(id, digits: 3) = typeset(rounded(field(id, "measured"), digits))
#let pub(id, digits: 3) = typeset(rounded(field(id, "published"), digits))

// share is v and published-share is pub in percent: "0.937" is 94%.
#let percent(text) = {
  let value = 100 * float(text)
  str(calc.round(value, digits: if value < 10 { 1 } else { 0 })) + "%"
}
#let share(id) = percent(field(id, "measured"))
#let published-share(id) = percent(field(id, "published"))

// vi is v with its interval.
#let vi(id, digits: 3) = {
  let bounds = ("low", "high").map(name => rounded(entry(id).at(name), digits))
  v(id, digits: digits) + if "" not in bounds {
    "\u{a0}" + if entry(id).bounds.starts-with("range") { typeset(entry(id).interval) } else { bracketed(..bounds.map(typeset)) }
  }
}

// claims lists (id, entry) of every claim whose id begins so.
#let claims(prefix) = {
  let found = values.pairs().filter(((id, e)) => e.verdict != "" and id.starts-with(prefix))
  if found.len() == 0 { panic("values.typ has no claim of " + prefix) }
  found
}

// nth is one of a claim's several numbers, from 1, rounded as v rounds.
#let nth(id, n, of: "measured", digits: 3) = typeset(rounded(field(id, of).split(", ").at(n - 1), digits))

// ci is a value's confidence interval for prose, as in "1.1% to 2.2%".
#let ci(id, unit: "", digits: 3) = ("low", "high").map(of => nth(id, 1, of: of, digits: digits) + unit).join(" to ")

// worst-errors is the range of the simulator's false positive counts, relative to those of real processes. The largest
// underestimate has no number, because its confidence interval includes 0.
#let worst-errors() = [from #v("agreement/overdue-probe.most-too-high") times too high to #v("agreement/overdue-probe.most-too-low") times too low]

// The scorecard, by paper. Its sentences are computed, so they are true whatever the results are.
#let card = json("scorecard.json")
#let line-of(paper, item) = {
  let found = card.at(paper).lines.find(l => l.item == item)
  if found == none { panic("the scorecard has no line " + item + " of " + paper) }
  found
}
#let note(paper, item) = line-of(paper, item).note

// closeness says how near the numbers of a paper are, or those of one of its figures or tables.
#let closeness(paper, ..item) = if item.pos() == () { card.at(paper).closeness } else { line-of(paper, ..item).closeness }

// findings says how many of a paper's findings are reproduced qualitatively.
#let findings(paper) = card.at(paper).findings

// tested-findings lists the findings of a paper that we tested. It leaves out follow-ups and comparisons with other sources.
#let tested-findings(paper) = card.at(paper).lines.filter(l => l.checks != () and l.effect != "not run" and l.against == "" and l.repeats == "")

// band counts the published numbers of papers: "within_10_percent", "within_25_percent",
// "within_factor_2", "compared" (all that have a ratio) or "zeros".
#let band(name, ..papers) = papers.pos().map(p => card.at(p).bands.at(name)).sum()

// figures counts the papers' figures and tables that reproduce to one of the grades "yes", "in part" and "no",
// and named names them. rule says how they are graded.
#let figures(grades, papers) = papers.map(p => card.at(p).lines.filter(l => l.reproduced in grades).len()).sum()
#let named(grade, papers) = papers.map(p => card.at(p).reproduced.at(grade)).filter(names => names != "").join(", and ")
#let rule = card.values().first().rule

// compared is a published number under the rule for agreement, or none.
#let compared(id) = card.values().map(p => p.lines).flatten().map(l => l.values).flatten().find(n => n.claim == id)
#let ratio(id) = {
  if compared(id) == none or compared(id).ratio == "" { panic(id + " has no ratio in the scorecard") }
  compared(id).ratio
}

// The lockfile says which experiment generates each file, and where the experiment's trials come from.
#let locked = yaml("repro.lock").experiments
#let locked-entry(experiment) = {
  let found = locked.find(e => e.id == experiment)
  if found == none { panic("repro.lock has no experiment " + experiment + "; run `repro all`, or correct the name") }
  found
}

// generators lists the experiment that generates a file in this directory. It is empty for a drawing of the author's own.
#let generators(file) = locked.filter(e => e.at("artifacts", default: ()).any(a => a.path == "paper/" + file)).map(e => e.id)

// with-source ends a caption with the experiments behind it, which `repro run` accepts.
#let with-source(caption, ..experiments) = {
  let names = experiments.pos().dedup().map(name => box(raw(locked-entry(name).id)))
  if names == () { return caption }
  [#caption #if names.len() == 1 [Experiment:] else [Experiments:] #names.join(", ").]
}

// recomputed says what percentage of some experiments' trials a run computes without any dataset, and where the others
// come from. Without arguments, it covers all experiments.
#let recomputed(..experiments) = {
  let (all, stored, recorded) = (0, 0, 0)
  for e in if experiments.pos() == () { locked } else { experiments.pos().map(locked-entry) } {
    for group in e.at("groups", default: ()) {
      all += e.trials * group.configurations
      if group.at("recorded", default: false) { recorded += e.trials * group.configurations }
    }
    stored += ("read", "on_datasets").map(kind => e.at("reference", default: (:)).at(kind, default: 0)).sum()
  }
  let sources = (stored: stored, recorded: recorded).pairs().filter(((_, count)) => count > 0).map(array.first).join(" or ")
  if sources == none { return "all" }
  if stored + recorded == all { return "none (" + sources + ")" }
  percent(1 - (stored + recorded) / all) + " (rest " + sources + ")"
}

// ruled is a table with three lines, as papers have it.
#let ruled(header, rows, ..style) = table(
  stroke: none,
  ..style,
  table.hline(stroke: 0.7pt),
  table.header(..header),
  table.hline(stroke: 0.4pt),
  ..rows.flatten(),
  table.hline(stroke: 0.7pt),
)

// small is a numbered table in small type.
#let small(body, ..arguments) = figure(kind: table, placement: auto, ..arguments, {
  set text(size: 8pt, hyphenate: false)
  set par(justify: false, first-line-indent: 0pt, leading: 0.45em)
  set table(inset: (x: 3pt, y: 2.2pt))
  body
})

// misses lists the values of a figure or table that ours aren't within 25% of, each with ours ÷ published as `quotient`.
#let misses(paper, item) = {
  let compared = line-of(paper, item).values.filter(n => n.measured != "" and float(n.published) > 0)
  compared.map(n => n + (quotient: float(n.measured) / float(n.published))).filter(n => calc.abs(n.quotient - 1) > 0.25)
}

// Papers that import this template may use rule and largest-miss, although ours don't.
// largest-miss describes the value that is furthest from the published one: "9.7× higher".
#let largest-miss(paper, item) = {
  let quotients = misses(paper, item).map(n => n.quotient)
  if quotients == () { return if line-of(paper, item).limited_by == "headline" { "the headline value" } else { "none" } }
  if calc.min(..quotients) < 0 { return "opposite sign" }
  if 0 in quotients { return "ours is 0" }
  let factor(q) = calc.max(q, 1 / q)
  let worst = quotients.sorted(key: factor).last()
  let size = if factor(worst) > 2 {
    str(calc.round(factor(worst), digits: 1 - int(calc.floor(calc.log(factor(worst)))))) + "×"
  } else { percent(calc.abs(worst - 1)) }
  size + if worst < 1 { " lower" } else { " higher" }
}

// with-effect counts the papers' figures and tables with published values in which we see the paper's effect.
#let with-effect(papers) = papers.map(p => card.at(p).lines.filter(l => l.reproduced != "" and l.effect == "holds").len()).sum()

// from-scorecard ends the caption of a summary of many experiments.
#let from-scorecard = [`repro list` names the experiments behind each row.]

// matching counts the papers' figures and tables whose numbers match ("Yes"), partly match ("Partly") or don't ("No").
#let matching(answer, papers) = papers.map(p => card.at(p).lines.filter(l => "row" in l and l.row.match == answer).len()).sum()

// scorecard has a row for each figure or table with published values, across both columns. Each row gives the headline
// value, counts the values that are within 25% of the published ones, and says whether the numbers match.
#let scorecard(caption: none, ..papers) = {
  let lines = papers.pos().map(p => card.at(p).lines.filter(l => "row" in l).map(l => l + (title: card.at(p).title))).flatten().sorted(key: l => l.row.place)
  let row(l) = (
    table.hline(stroke: 0.2pt + luma(190)),
    [#l.title #l.item], [#strong(l.row.finding) \ #l.summary.metric], l.summary.published, l.summary.ours,
    l.summary.explanation.match(regex("match (\\d+ of \\d+) values")).captures.first(),
    [#strong(l.row.match)#l.row.footnotes],
  )
  small(caption: [#caption #from-scorecard], scope: "parent", ruled(
    ([source], [finding and headline value], [published], [ours], [values \ within 25%], [numbers \ match?]),
    lines.map(row),
    columns: (auto, 1fr, auto, auto, auto, auto),
    inset: (x: 4pt, y: 2.7pt),
    align: (left, left, right, right, right, left),
  ))
}

// commands has a row for each (finding, where it is shown, command, minutes, how much the command recomputes).
#let commands(caption: none, ..rows) = small(caption: caption, scope: "parent", text(size: 7.5pt, ruled(
  ([finding], [shown in], [command], [CPU-min], [trials recomputed]),
  rows.pos().map(((finding, shown, command, minutes, share)) => (finding, shown, raw(command), minutes, share)),
  columns: (1fr, auto, auto, auto, auto),
  align: (left, left, left, right, left),
)))

// appendix gives what follows letters.
#let appendix(body) = {
  set heading(numbering: "A.1", supplement: [Appendix])
  counter(heading).update(0)
  body
}

// plot is a generated figure, by the name of its file. With scope: "parent", it spans both columns.
#let plot(name, caption, width: 100%, placement: auto, scope: "column") = figure(
  layout(available => {
    // Without an explicit height, Typst crops the image to the space left on a crowded page.
    let picture = image.with("figures/" + name + ".svg", width: width * available.width)
    picture(height: measure(picture()).height)
  }),
  kind: image,
  caption: with-source(caption, ..generators("figures/" + name + ".svg")),
  placement: placement,
  scope: scope,
  supplement: [Plot], // "Figure" is for those of the papers that we repeat
)

// ratios is the picture of all published numbers, across both columns.
#let ratios(caption) = figure(image("scorecard.svg", width: 100%), caption: [#caption #from-scorecard], placement: auto, scope: "parent", supplement: [Plot])

// advice is a table of text, the first column in bold.
#let advice(header, columns: auto, ..rows) = {
  set text(size: 0.92em)
  set par(justify: false, first-line-indent: 0pt)
  block(above: 1.1em, below: 1.3em, breakable: false, ruled(
    header,
    rows.pos().map(((first, ..rest)) => (strong(first), ..rest)),
    columns: columns,
    align: left,
    inset: (x: 4pt, y: 3.5pt),
  ))
}

// generated-table is a generated table, by the name of its file; a wide one
// takes both columns.
#let generated-table(name, caption, wide: false, size: 7pt) = figure(
  kind: table,
  placement: auto,
  scope: if wide { "parent" } else { "column" },
  caption: with-source(caption, ..generators("tables/" + name + ".typ")),
  {
    set text(size: size, hyphenate: false)
    set par(justify: false)
    set table(inset: (x: 2.5pt, y: 2pt))
    show table.cell.where(y: 0): it => { // narrow heads leave room for whole intervals
      show regex(", | \\(second-hand\\)"): m => if m.text == ", " { [,] + linebreak() } else { linebreak() + m.text.trim() }
      it
    }
    include "tables/" + name + ".typ"
  },
)

// edition is the version of swimlab, and the date and commit of the results if the build could read them from Git.
#let edition = [swimlab 0.11.0] + if "commit" in sys.inputs {
  let (year, month, day) = sys.inputs.date.split("-").map(int)
  [, #datetime(year: year, month: month, day: day).display("[day padding:none] [month repr:long] [year]"), with the results of commit #text(size: 1.06em, raw(sys.inputs.commit))]
}

// The page: two columns for a paper, one for a note.
#let paper(title: none, subtitle: none, authors: (), abstract: none, columns: 2, body) = {
  set document(title: title, author: authors, date: none) // the same bytes on any day
  set page(paper: "a4", margin: (x: if columns == 1 { 32mm } else { 18mm }, top: 20mm, bottom: 22mm), columns: columns, numbering: "1")
  set std.columns(gutter: 7mm)
  set text(font: "Libertinus Serif", size: if columns == 1 { 10.5pt } else { 9.5pt }, lang: "en")
  set par(justify: true, leading: 0.56em, spacing: 0.56em, first-line-indent: 1.2em)
  // Typst shrinks code by a further fifth, which gives 7 pt in a paper's body. Captions and tables would get less.
  show raw: set text(font: "DejaVu Sans Mono", size: 0.93em)
  show figure: it => { show raw: set text(size: 7pt); it }
  set heading(numbering: "1.1")
  set math.equation(numbering: "(1)")
  show heading: set par(first-line-indent: 0pt, justify: false)
  show heading: set text(hyphenate: false)
  show heading.where(level: 1): set text(size: 11.5pt)
  show heading.where(level: 2): set text(size: 10pt)
  show heading: it => block(above: 1.25em, below: 0.65em, it)
  show figure: set block(above: 1.1em, below: 1.1em)
  show figure.caption: set text(size: 8.5pt)
  show figure.caption: set par(first-line-indent: 0pt)
  show figure.caption: set align(left)
  show figure.where(kind: table): set figure.caption(position: top)
  // Some generated labels put a space before the percent sign.
  show regex("[0-9][0-9.,]* %"): it => it.text.replace(" ", "")
  // A number keeps its unit on its line.
  show regex("[0-9][0-9.,]* (s\\b|ms\\b)"): it => box(it)
  show link: set text(fill: rgb("#1f4e79"))
  show list: set block(above: 0.8em, below: 0.9em)
  show enum: set block(above: 0.8em, below: 0.9em)
  set list(indent: 0.4em, body-indent: 0.5em, spacing: 0.5em)
  set enum(indent: 0.4em, body-indent: 0.5em, spacing: 0.5em)
  set bibliography(title: "References", style: "ieee")
  show bibliography: set text(size: 8.5pt)

  let head = {
    set par(first-line-indent: 0pt)
    set block(spacing: 0.9em)
    align(center, {
      block(text(size: 17pt, weight: "bold", title))
      if subtitle != none { block(text(size: 11.5pt, subtitle)) }
      block(text(size: 10pt, authors.join(", ")))
      block(text(size: 9pt, edition))
    })
    if abstract != none {
      pad(x: if columns == 1 { 0pt } else { 12mm }, y: 0.6em, {
        set text(size: 9pt)
        [*Abstract.* #abstract]
      })
    }
  }
  place(top, scope: "parent", float: true, clearance: 1.4em, block(width: 100%, head))
  body
}

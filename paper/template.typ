// The look of the papers, and the only door to generated numbers.
//
// values.typ, figures/ and tables/ are written by `repro all`; nobody edits
// them. values.typ defines
//
//   #let values = (
//     "swim2002/fig3a.rounds": (measured: "1.58", low: "1.55", high: "1.61",
//       published: "1.582", unit: "periods", known: "analytic",
//       verdict: "reproduced", statement: "…", location: "…", reason: "…"),
//     …
//   )
//
// with one entry for each claim, named experiment.claim, and one for each
// number that a definition declares for prose. Everything is text, ready to be
// printed; what does not exist is empty. A name that is not there, a figure
// that was not drawn and a number that was not measured stop the build: a
// paper with a hole must not look like a paper.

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
    panic(id + " has no " + name + "; it was not run, or its claim gives none")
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
    .replace(">=", "≥")
    .replace(">>", "≫")
    .replace(regex("(^|[ \\[])-(\\d)"), m => m.captures.at(0) + "−" + m.captures.at(1))
}

// rounded is a number with so many digits that count: "65.38" is 65.4. Other text stays.
#let rounded(text, digits) = {
  if text.match(regex("^-?[0-9]+[.][0-9]+$")) == none { return text }
  let value = float(text)
  if value == 0 { return "0" }
  str(calc.round(value, digits: digits - 1 - int(calc.floor(calc.log(calc.abs(value))))))
}

// v prints the measured value, pub the published one, with three digits unless told.
#let v(id, digits: 3) = typeset(rounded(field(id, "measured"), digits))
#let pub(id, digits: 3) = typeset(rounded(field(id, "published"), digits))

// share is v and published-share is pub in percent: "0.937" is 94 %.
#let percent(text) = {
  let value = 100 * float(text)
  str(calc.round(value, digits: if value < 10 { 1 } else { 0 })) + "\u{a0}%"
}
#let share(id) = percent(field(id, "measured"))
#let published-share(id) = percent(field(id, "published"))

// claims lists (id, entry) of every claim of the experiments given, or of all.
#let claims(..experiments) = {
  values
    .pairs()
    .filter(((id, e)) => e.at("verdict", default: "") != "")
    .filter(((id, e)) => experiments.pos().len() == 0 or experiments.pos().any(x => id.starts-with(x + ".")))
}

// counted is how many claims have a verdict.
#let counted(verdict) = str(claims().filter(((id, e)) => e.verdict == verdict).len())

// grouped sorts all claims into groups of papers, each given as ("title", "paper", …).
// What belongs to no group comes last, so that no claim is left out.
#let grouped(..groups) = {
  let paper(id) = id.split("/").first()
  let named = groups.pos().map(g => (g.first(), claims().filter(((id, e)) => paper(id) in g.slice(1))))
  let rest = claims().filter(((id, e)) => groups.pos().all(g => paper(id) not in g.slice(1)))
  (named + (("Other experiments", rest),)).filter(((title, rows)) => rows.len() > 0)
}

#let mark = (reproduced: [yes], not_reproduced: [*no*], undecided: [open], not_run: [not run])

// get is an entry's field, or what stands for nothing.
#let get(e, name, otherwise: [–]) = {
  let value = e.at(name, default: "")
  if value == "" { otherwise } else { value }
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

// summary is a table of results, each given as ([what], published, here).
#let summary(caption: none, placement: auto, ..rows) = figure(
  kind: table,
  placement: placement,
  caption: caption,
  {
    set text(size: 0.9em)
    set par(justify: false)
    ruled(([result], [published], [here]), rows.pos(), columns: (1fr, auto, auto), align: (left, right, right), inset: (x: 3pt, y: 3pt))
  },
)

// tally counts the verdicts of groups of papers; see grouped.
#let tally(caption: none, ..groups) = figure(
  kind: table,
  placement: auto,
  caption: caption,
  {
    set text(size: 0.9em)
    set par(justify: false)
    let count(rows, verdict) = str(rows.filter(((id, e)) => e.verdict == verdict).len())
    let all = grouped(..groups)
    ruled(
      ([source], [claims], [hold], [do not], [open], [not run]),
      all.map(((title, rows)) => (
        title,
        str(rows.len()),
        ..("reproduced", "not_reproduced", "undecided", "not_run").map(verdict => count(rows, verdict)),
      )),
      columns: (1fr, auto, auto, auto, auto, auto),
      align: (left, right, right, right, right, right),
      inset: (x: 3pt, y: 3pt),
    )
  },
)

// every-claim sets all claims as one table that runs over pages; see grouped.
#let every-claim(..groups) = {
  let known = (digitised: [ _d_], derived: [ _c_], analytic: [ _a_], remembered: [ _m_], expected: [ _e_], "second-hand": [ _s_])
  // Several numbers stand without their intervals, which claims.md has.
  let ours(e) = {
    typeset(get(e, "measured", otherwise: "–"))
    if e.at("low", default: "") not in ("", e.at("measured", default: "")) and not e.low.contains(", ") [ #text(size: 0.85em)[\[#typeset(e.low), #typeset(e.high)\]]]
  }
  set text(size: 7pt)
  set par(justify: false, first-line-indent: 0pt, leading: 0.45em)
  ruled(
    ([claim], [where], [published], [ours], [holds]),
    grouped(..groups).map(((title, rows)) => (
      table.cell(colspan: 5, inset: (top: 7pt), strong(title)),
      rows.map(((id, e)) => (
        get(e, "statement", otherwise: raw(id)),
        get(e, "location"),
        [#typeset(get(e, "published", otherwise: "–"))#known.at(e.at("known", default: ""), default: [])],
        ours(e),
        mark.at(e.verdict),
      )),
    )),
    columns: (1fr, 15%, 16%, 17%, auto),
    align: (left, left, left, left, center),
    inset: (x: 2pt, y: 1.8pt),
  )
}

// appendix gives what follows letters.
#let appendix(body) = {
  set heading(numbering: "A.1", supplement: [Appendix])
  counter(heading).update(0)
  body
}

// plot is a generated figure, by the name of its file.
#let plot(name, caption, width: 100%, placement: auto) = figure(
  image("figures/" + name + ".svg", width: width),
  caption: caption,
  placement: placement,
)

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
#let generated-table(name, caption, wide: false) = figure(
  kind: table,
  placement: auto,
  scope: if wide { "parent" } else { "column" },
  caption: caption,
  {
    set text(size: 7pt, hyphenate: false)
    set par(justify: false)
    set table(inset: (x: 2.5pt, y: 2pt))
    include "tables/" + name + ".typ"
  },
)

// The page: two columns for a paper, one for a note.
#let paper(title: none, subtitle: none, authors: (), abstract: none, columns: 2, body) = {
  set document(title: title, author: authors)
  set page(paper: "a4", margin: (x: if columns == 1 { 32mm } else { 18mm }, top: 20mm, bottom: 22mm), columns: columns, numbering: "1")
  set std.columns(gutter: 7mm)
  set text(font: "Libertinus Serif", size: if columns == 1 { 10.5pt } else { 9.5pt }, lang: "en")
  set par(justify: true, leading: 0.56em, spacing: 0.56em, first-line-indent: 1.2em)
  show raw: set text(font: "DejaVu Sans Mono", size: 0.82em)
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
  // A number keeps its unit on its line.
  show regex("[0-9][0-9.,]* (%|s\\b|ms\\b)"): it => box(it)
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

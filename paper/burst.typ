// A space-time diagram of one burst of false positives. Time runs to the right, and not to scale.
#let burst = box(width: 8.3cm, height: 4.7cm, {
  set text(font: ("Liberation Sans", "Libertinus Serif"), size: 7.3pt)
  let (red, green) = (rgb("#b34700"), rgb("#007053"))
  let at(x, lane) = (x * 1cm, 0.75cm + lane * 0.8cm)
  let label(x, lane, dy, body, colour: black) = place(dx: at(x, lane).at(0), dy: at(x, lane).at(1) + dy, text(fill: colour, body))
  let span(from, to, lane, stroke) = place(line(start: at(from, lane), end: at(to, lane), stroke: stroke))
  let arrow(from, to, colour, dash: none) = {
    let angle = calc.atan2((to.first() - from.first()).pt(), (to.last() - from.last()).pt())
    let barb(turn) = (to.first() - 4.5pt * calc.cos(angle + turn), to.last() - 4.5pt * calc.sin(angle + turn))
    place(line(start: from, end: to, stroke: (paint: colour, thickness: 0.7pt, dash: dash)))
    place(polygon(fill: colour, to, barb(-22deg), barb(22deg)))
  }
  let mark(x, dx, body) = {
    label(x + dx, 0, -18pt, body)
    place(line(start: at(x, -0.45), end: at(x, 0), stroke: 0.7pt))
  }
  for (lane, name) in ([slow prober], [healthy], [healthy], [healthy], [suspect]).enumerate() {
    label(0, lane, -2.5pt, name)
    span(1.5, 8.3, lane, 0.4pt + gray)
  }
  place(dx: 2.1cm, dy: at(0, 0).last() - 2.5pt, rect(width: 2.2cm, height: 5pt, fill: white, stroke: 0.7pt))
  mark(1.95, -0.5, [suspects])
  mark(3.7, -0.75, [timeout ends])
  label(1.8, 0, 6pt, [stalled: nobody \ hears the suspicion])
  for (from, to, lane) in ((4.55, 8.15, 1), (5.0, 7.65, 2), (5.45, 7.15, 3)) { span(from, to, lane, 4pt + red.lighten(60%)) }
  for (x0, from, x1, to) in ((4.3, 0, 4.55, 1), (4.75, 1, 5.0, 2), (5.2, 2, 5.45, 3), (5.65, 3, 5.9, 4)) { arrow(at(x0, from), at(x1, to), red) }
  for (x0, from, x1, to) in ((6.9, 4, 7.15, 3), (7.4, 3, 7.65, 2), (7.9, 2, 8.15, 1)) { arrow(at(x0, from), at(x1, to), green, dash: (2pt, 1.5pt)) }
  label(2.35, 2, 8pt, [dead message spreads], colour: red)
  label(4.7, 1, -11pt, [filled bars: false positives])
  label(7.2, 3, 9pt, [refutation], colour: green)
  label(1.5, 4, 7pt, [time])
  arrow(at(2.1, 4.42), at(2.9, 4.42), black)
})

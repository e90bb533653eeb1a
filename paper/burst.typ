// A space-time diagram of one burst of false positives. Time runs to the right, and not to scale.
#let burst = box(width: 7.6cm, height: 4.5cm, {
  set text(size: 7pt)
  let (blue, red, green) = (rgb("#0072b2"), rgb("#d55e00"), rgb("#009e73"))
  let at(x, lane) = (x * 1cm, 0.75cm + lane * 0.8cm)
  let label(x, lane, dy, body, colour: black) = place(dx: at(x, lane).at(0), dy: at(x, lane).at(1) + dy, text(fill: colour, body))
  let span(from, to, lane, stroke) = place(line(start: at(from, lane), end: at(to, lane), stroke: stroke))
  let message(x0, from, x1, to, colour) = {
    place(line(start: at(x0, from), end: at(x1, to), stroke: 0.6pt + colour))
    place(dx: at(x1, to).at(0) - 1.3pt, dy: at(x1, to).at(1) - 1.3pt, circle(radius: 1.3pt, fill: colour))
  }
  for (lane, name) in ([slow prober], [healthy], [healthy], [healthy], [suspect]).enumerate() {
    label(0, lane, -2.5pt, name)
    span(1.35, 7.6, lane, 0.4pt + gray)
  }
  span(2.1, 4.5, 0, 5pt + luma(205))
  label(1.35, 0, -17pt, [suspects], colour: blue)
  place(line(start: at(1.95, -0.4), end: at(1.95, 0), stroke: 0.6pt + blue))
  label(2.15, 0, 5pt, [stalled: nobody \ hears the suspicion])
  label(3.2, 0, -17pt, [timeout ends], colour: red)
  place(line(start: at(3.9, -0.4), end: at(3.9, 0), stroke: 0.6pt + red))
  for (x0, from, x1, to) in ((4.5, 0, 4.7, 1), (4.8, 1, 5.0, 2), (4.9, 1, 5.3, 3), (5.45, 3, 5.7, 4)) { message(x0, from, x1, to, red) }
  for (from, to, lane) in ((4.7, 7.0, 1), (5.0, 6.6, 2), (5.3, 6.2, 3)) { span(from, to, lane, 2pt + red) }
  for (x0, from, x1, to) in ((5.9, 4, 6.2, 3), (6.3, 3, 6.6, 2), (6.7, 2, 7.0, 1)) { message(x0, from, x1, to, green) }
  label(2.75, 2, 6pt, [dead message spreads], colour: red)
  label(5.2, 1, -10pt, [marks the suspect dead], colour: red)
  label(5.9, 4, 4pt, [refutes], colour: green)
})

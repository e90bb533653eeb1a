id: fu2019/errors
version: 1
title: Vivaldi's errors on PlanetLab-490 and Seattle-99, next to those of Fu and others
source: {paper: fu2019, figure: "9"}
question: Does our Vivaldi have the errors of the Vivaldi that Fu and others use as a baseline?
method: |
  As in the paper, coordinates have eight dimensions and a height, each host samples 32 random others, and we run ten trials. The
  table and the claims cover the pairs in which neither host samples the other. Panel (c) of the figure needs data that we lack.

  The paper doesn't give its slices, its time step, or its number of samples. We chose these settings before we saw its figure, and
  fitted nothing. A pilot then ran these same trials, so we knew the results when we added this definition. A model read the
  published values from the points of the figure's vector drawing, which shows one minus the fraction that we plot.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper, dimensions: 8, height: true, neighbours: 32}
network: {dataset: "planetlab490:1", asymmetric: directed}
run: {rounds: 200}
sweep:
  data:
    - {name: planetlab, label: PlanetLab, style: planetlab490, set: {network.dataset: "planetlab490:1"}}
    - {name: seattle, label: Seattle, style: seattle99, set: {network.dataset: "seattle99:1"}}
trials: {smoke: 1, standard: 10, full: 10}
recompute: all
measure: [unseen_median_relative_error, unseen_honest_error_p90, relative_error_cdf]
figures:
  - name: fig9
    title: Vivaldi's errors, in the paper and in swimlab
    caption: Our curves cover all pairs of hosts, and the published points cover only the pairs that Vivaldi wasn't given.
    kind: curve
    y: [relative_error_cdf]
    series: [data]
    x_axis: {label: Relative error, min: 0, max: 2.05}
    y_axis: {label: Fraction of pairs with at most this error, min: 0, max: 1}
    published:
      - {label: "PlanetLab, published", known: digitised, source: figure 9(a), style: planetlab490, where: {data: planetlab},
         points: [[0.02, 0.078], [0.05, 0.194], [0.1, 0.368], [0.2, 0.596], [0.5, 0.809], [1, 0.901]]}
      - {label: "Seattle, published", known: digitised, source: figure 9(b), style: seattle99, where: {data: seattle},
         points: [[0.1, 0.082], [0.2, 0.166], [0.5, 0.447], [1, 0.664], [2, 0.786]]}
tables:
  - name: errors
    title: Relative error over the pairs that Vivaldi wasn't given
    rows: [data]
    columns:
      - {label: Median, value: mean(unseen_median_relative_error), digits: 3, interval: true}
      - {label: Published median, known: digitised, digits: 3, published: [[planetlab, 0.149], [seattle, 0.571]]}
      - {label: 90th percentile, value: mean(unseen_honest_error_p90), digits: 2, interval: true}
      - {label: Published 90th percentile, known: digitised, digits: 2, published: [[planetlab, 0.99], [seattle, 4.97]]}
claims:
  - id: median
    each: data
    statement: "Median error on {}"
    location: figure 9
    published: {planetlab: 0.149, seattle: 0.571}
    known: digitised
    measured: 'mean(where(unseen_median_relative_error, {data: {}}))'
    kind: agrees
    repetitions: 10
    reading_error: 2%
  - id: tail
    each: data
    statement: "90th percentile of the error on {}"
    location: figure 9
    published: {planetlab: 0.99, seattle: 4.97}
    known: digitised
    measured: 'mean(where(unseen_honest_error_p90, {data: {}}))'
    kind: agrees
    repetitions: 10
    reading_error: 2%
scorecard:
  - item: Figure 9
    topic: errors on both datasets
    numbers: [median, tail]
    quantities:
      - {name: Median error on PlanetLab, claim: median-planetlab, digits: 3, headline: true}
      - {name: 90th percentile on PlanetLab, claim: tail-planetlab, digits: 2, cause: The paper's run may have stopped before it converged.}
      - {name: Median error on Seattle, claim: median-seattle, digits: 3}
    table:
      columns:
        - {name: Median, claim: median, digits: 3}
        - {name: 90th percentile, claim: tail, digits: 2}
    setup: same
    note: The two values that match are Seattle's, where a match is weak evidence.

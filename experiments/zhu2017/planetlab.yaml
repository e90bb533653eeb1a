id: zhu2017/planetlab
version: 1
title: Vivaldi's errors on PlanetLab-490, next to those of Zhu and others
source: {paper: zhu2017, figure: "10"}
question: Does our Vivaldi predict unmeasured RTTs as well as the Vivaldi in the paper that published this dataset?
method: |
  Each host samples a random 30% or 70% of the others, 6,400 times in all, in one time slice that we drew at random. The two
  directions of a pair are separate RTTs. The table and the claims cover the pairs in which neither host samples the other,
  which are fewer than the paper's 70% or 30%.

  The paper doesn't give its slice, its time step, or its number of samples. We chose these settings before we saw its figure, and
  fitted nothing. A pilot then ran these same trials, so we knew the results when we added this definition. A model read the
  published values from the points of the figure's vector drawing.

  Two baselines and the control "line", which we added after the pilot, show what a match means. The baseline "constant" predicts
  the slice's median RTT, 134 ms, for every pair: each host has half of that as its height, and doesn't move.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper}
network: {dataset: "planetlab490:4", asymmetric: directed}
run: {samples: 6400}
sweep:
  known:
    - {name: r30, label: 30% known, set: {system.neighbours: 147}}
    - {name: r70, label: 70% known, set: {system.neighbours: 342}}
  space:
    - {name: 3d, label: 3D, style: vivaldi-3d, set: {system.dimensions: 3, system.height: false}}
    - {name: 7d, label: 7D, style: vivaldi-5d, set: {system.dimensions: 7, system.height: false}}
    - {name: 3d_height, label: 3D + height, style: vivaldi-3d-height, set: {system.dimensions: 3, system.height: true}}
    - {name: 2d, label: 2D (baseline), style: vivaldi-2d, set: {system.dimensions: 2, system.height: false}}
    - {name: constant, label: Constant (baseline), style: level-1, set: {system.initial_height: 67ms, system.cc: 0.000001, run.samples: 1}}
trials: {smoke: 1, standard: 5, full: 20}
recompute: all
profiles:
  smoke: {sweep: {known: [r30]}}
measure: [unseen_median_relative_error, unseen_honest_error_p90, relative_error_cdf]
figures:
  - name: fig10
    title: Vivaldi's errors on PlanetLab-490, in the paper and in swimlab
    caption: Our curves cover all pairs of hosts, and the published points cover only the pairs that Vivaldi wasn't given.
    kind: curve
    y: [relative_error_cdf]
    series: [space]
    where: {space: [3d, 7d, 3d_height]}
    panels: {by: known}
    x_axis: {label: Relative error, min: 0, max: 0.55}
    y_axis: {label: Fraction of pairs with at most this error, min: 0, max: 1}
    published:
      - {label: "3D, published", known: digitised, source: figure 10(a), style: vivaldi-3d, where: {known: r30, space: 3d},
         points: [[0.05, 0.321], [0.1, 0.550], [0.2, 0.764], [0.3, 0.851], [0.5, 0.928]]}
      - {label: "7D, published", known: digitised, source: figure 10(a), style: vivaldi-5d, where: {known: r30, space: 7d},
         points: [[0.05, 0.359], [0.1, 0.609], [0.2, 0.821], [0.3, 0.894], [0.5, 0.942]]}
      - {label: "3D + height, published", known: digitised, source: figure 10(a), style: vivaldi-3d-height, where: {known: r30, space: 3d_height},
         points: [[0.05, 0.348], [0.1, 0.590], [0.2, 0.801], [0.3, 0.880], [0.5, 0.943]]}
      - {label: "3D, published", known: digitised, source: figure 10(b), style: vivaldi-3d, where: {known: r70, space: 3d},
         points: [[0.05, 0.336], [0.1, 0.573], [0.2, 0.786], [0.3, 0.872], [0.5, 0.945]]}
      - {label: "7D, published", known: digitised, source: figure 10(b), style: vivaldi-5d, where: {known: r70, space: 7d},
         points: [[0.05, 0.363], [0.1, 0.613], [0.2, 0.825], [0.3, 0.897], [0.5, 0.947]]}
      - {label: "3D + height, published", known: digitised, source: figure 10(b), style: vivaldi-3d-height, where: {known: r70, space: 3d_height},
         points: [[0.05, 0.351], [0.1, 0.601], [0.2, 0.816], [0.3, 0.892], [0.5, 0.950]]}
tables:
  - name: errors
    title: Relative error over the pairs that Vivaldi wasn't given
    rows: [known, space]
    columns:
      - {label: Median, value: mean(unseen_median_relative_error), digits: 4, interval: true}
      - label: Published median
        known: digitised
        digits: 4
        published: [[r30, 3d, 0.0864], [r30, 7d, 0.0746], [r30, 3d_height, 0.0779], [r70, 3d, 0.0817], [r70, 7d, 0.0736], [r70, 3d_height, 0.0762]]
      - {label: 90th percentile, value: mean(unseen_honest_error_p90), digits: 3, interval: true}
      - label: Published 90th percentile
        known: digitised
        digits: 3
        published: [[r30, 3d, 0.402], [r30, 7d, 0.316], [r30, 3d_height, 0.342], [r70, 3d, 0.353], [r70, 7d, 0.306], [r70, 3d_height, 0.316]]
values:
  - {id: plane, value: 'mean(where(unseen_median_relative_error, {known: r30, space: 2d}))', digits: 3}
  - {id: constant, value: 'mean(where(unseen_median_relative_error, {known: r30, space: constant}))', digits: 2}
claims:
  - id: median30
    each: space
    statement: "Median error in {}, with 30% of the RTTs known"
    location: figure 10(a)
    published: {3d: 0.0864, 7d: 0.0746, 3d_height: 0.0779}
    known: digitised
    measured: 'mean(where(unseen_median_relative_error, {known: r30, space: {}}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.001
  - id: median70
    each: space
    statement: "Median error in {}, with 70% of the RTTs known"
    location: figure 10(b)
    published: {3d: 0.0817, 7d: 0.0736, 3d_height: 0.0762}
    known: digitised
    measured: 'mean(where(unseen_median_relative_error, {known: r70, space: {}}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.001
  - id: tail30
    each: space
    statement: "90th percentile of the error in {}, with 30% of the RTTs known"
    location: figure 10(a)
    published: {3d: 0.402, 7d: 0.316, 3d_height: 0.342}
    known: digitised
    measured: 'mean(where(unseen_honest_error_p90, {known: r30, space: {}}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.005
  - id: tail70
    each: space
    statement: "90th percentile of the error in {}, with 70% of the RTTs known"
    location: figure 10(b)
    published: {3d: 0.353, 7d: 0.306, 3d_height: 0.316}
    known: digitised
    measured: 'mean(where(unseen_honest_error_p90, {known: r70, space: {}}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.005
  - id: order
    statement: Seven dimensions, and three with a height, both have a lower median error than three dimensions
    location: figure 10(a)
    published: 7D < 3D, and 3D + height < 3D
    known: digitised
    measured: >-
      mean(where(unseen_median_relative_error, {known: r30, space: 7d})) < mean(where(unseen_median_relative_error, {known: r30, space: 3d}))
      and mean(where(unseen_median_relative_error, {known: r30, space: 3d_height})) < mean(where(unseen_median_relative_error, {known: r30, space: 3d}))
    kind: order
controls:
  - name: plane
    change: the two larger spaces have two dimensions and no height
    set: {system.dimensions: 2, system.height: false}
    where: {space: [7d, 3d_height]}
    sweep: {known: [r30], space: [3d, 7d, 3d_height]}
    trials: 5
    fails: [order]
  - name: line
    change: every space has one dimension and no height
    set: {system.dimensions: 1, system.height: false}
    sweep: {space: [3d, 7d, 3d_height]}
    trials: 5
    fails: [median30, median70, tail30, tail70]
scorecard:
  - item: Figure 10
    topic: errors on PlanetLab
    shows: On PlanetLab, more dimensions or a height improve on three dimensions
    effect: [order]
    numbers: [median30, median70, tail30, tail70]
    quantities:
      - {name: "Median error in 3D, with 30% of the RTTs known", claim: median30-3d, digits: 3, headline: true}
    table:
      columns:
        - {name: "Median, 30% known", claim: median30, digits: 4}
        - {name: "Median, 70% known", claim: median70, digits: 4}
        - {name: "p90, 30% known", claim: tail30, digits: 3}
        - {name: "p90, 70% known", claim: tail70, digits: 3}
    setup: same
    note: Two dimensions would also come within 25% of the medians for 3D, so the scorecard's tolerance is too wide to tell them apart.

id: zhu2017/seattle
version: 1
title: Vivaldi's errors on Seattle-99, next to those of Zhu and others
source: {paper: zhu2017, figure: "9"}
question: Does our Vivaldi predict unmeasured RTTs between personal devices as well as the Vivaldi in the paper that published this dataset?
method: |
  The setup is that of zhu2017/planetlab, on 50 of the 688 time slices, which we drew at random. We average the slices' medians.
  The paper doesn't say which slices it used, or how it combined them. RTTs above 10 s count as missing. The published 90th
  percentiles lie beyond the figure's axis, so we can't compare them.

  We chose these settings before we saw the figure, and fitted nothing. A pilot then ran these same trials, so we knew the results
  when we added this definition. We also added the baseline "constant" afterward. It predicts 210 ms, the median RTT of slice 1,
  for every pair.

  We chose the claims height-hurts and dimensions-help, whose bounds are less than half of the published effects, after seeing
  results.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper}
network: {dataset: "seattle99:7", asymmetric: directed}
run: {samples: 6400}
sweep:
  network.dataset: [
    "seattle99:7", "seattle99:53", "seattle99:65", "seattle99:69", "seattle99:83", "seattle99:111", "seattle99:118",
    "seattle99:119", "seattle99:141", "seattle99:142", "seattle99:146", "seattle99:156", "seattle99:197", "seattle99:204",
    "seattle99:215", "seattle99:225", "seattle99:240", "seattle99:245", "seattle99:246", "seattle99:249", "seattle99:251",
    "seattle99:274", "seattle99:283", "seattle99:300", "seattle99:311", "seattle99:329", "seattle99:352", "seattle99:361",
    "seattle99:400", "seattle99:401", "seattle99:456", "seattle99:459", "seattle99:470", "seattle99:503", "seattle99:514",
    "seattle99:519", "seattle99:524", "seattle99:526", "seattle99:534", "seattle99:538", "seattle99:540", "seattle99:548",
    "seattle99:561", "seattle99:565", "seattle99:605", "seattle99:616", "seattle99:628", "seattle99:636", "seattle99:667",
    "seattle99:669"]
  known:
    - {name: r30, label: 30% known, set: {system.neighbours: 29}}
    - {name: r70, label: 70% known, set: {system.neighbours: 69}}
  space:
    - {name: 3d, label: 3D, style: vivaldi-3d, set: {system.dimensions: 3, system.height: false}}
    - {name: 7d, label: 7D, style: vivaldi-5d, set: {system.dimensions: 7, system.height: false}}
    - {name: 3d_height, label: 3D + height, style: vivaldi-3d-height, set: {system.dimensions: 3, system.height: true}}
    - {name: constant, label: Constant (baseline), style: level-1, set: {system.initial_height: 105ms, system.cc: 0.000001, run.samples: 1}}
trials: {smoke: 1, standard: 3, full: 10}
recompute: 24 trials
profiles:
  smoke: {sweep: {network.dataset: ["seattle99:7"]}}
measure: [unseen_median_relative_error, relative_error_cdf]
figures:
  - name: fig9
    title: Vivaldi's errors on Seattle-99, in the paper and in swimlab
    caption: Our curves cover all pairs of hosts, and the published points cover only the pairs that Vivaldi wasn't given.
    kind: curve
    y: [relative_error_cdf]
    series: [space]
    panels: {by: known}
    x_axis: {label: Relative error, min: 0, max: 1.4}
    y_axis: {label: Fraction of pairs with at most this error, min: 0, max: 1}
    published:
      - {label: "3D, published", known: digitised, source: figure 9(a), style: vivaldi-3d, where: {known: r30, space: 3d},
         points: [[0.1, 0.088], [0.25, 0.201], [0.5, 0.389], [0.75, 0.542], [1.25, 0.669]]}
      - {label: "7D, published", known: digitised, source: figure 9(a), style: vivaldi-5d, where: {known: r30, space: 7d},
         points: [[0.1, 0.088], [0.25, 0.223], [0.5, 0.439], [0.75, 0.579], [1.25, 0.687]]}
      - {label: "3D + height, published", known: digitised, source: figure 9(a), style: vivaldi-3d-height, where: {known: r30, space: 3d_height},
         points: [[0.1, 0.065], [0.25, 0.160], [0.5, 0.305], [0.75, 0.414], [1.25, 0.515]]}
      - {label: "3D, published", known: digitised, source: figure 9(b), style: vivaldi-3d, where: {known: r70, space: 3d},
         points: [[0.1, 0.102], [0.25, 0.211], [0.5, 0.396], [0.75, 0.553], [1.25, 0.685]]}
      - {label: "7D, published", known: digitised, source: figure 9(b), style: vivaldi-5d, where: {known: r70, space: 7d},
         points: [[0.1, 0.078], [0.25, 0.201], [0.5, 0.417], [0.75, 0.572], [1.25, 0.689]]}
      - {label: "3D + height, published", known: digitised, source: figure 9(b), style: vivaldi-3d-height, where: {known: r70, space: 3d_height},
         points: [[0.1, 0.066], [0.25, 0.163], [0.5, 0.316], [0.75, 0.431], [1.25, 0.528]]}
tables:
  - name: errors
    title: Relative error over the pairs that Vivaldi wasn't given, as a mean over 50 slices
    rows: [known, space]
    columns:
      - {label: Median, value: mean(unseen_median_relative_error), digits: 3, interval: true}
      - label: Published median
        known: digitised
        digits: 3
        published: [[r30, 3d, 0.667], [r30, 7d, 0.589], [r30, 3d_height, 1.162], [r70, 3d, 0.656], [r70, 7d, 0.612], [r70, 3d_height, 1.078]]
values:
  - {id: constant, value: 'mean(where(unseen_median_relative_error, {known: r30, space: constant}))', digits: 2}
claims:
  - id: median30
    each: space
    statement: "Median error in {}, with 30% of the RTTs known"
    location: figure 9(a)
    published: {3d: 0.667, 7d: 0.589, 3d_height: 1.162}
    known: digitised
    measured: 'mean(where(unseen_median_relative_error, {known: r30, space: {}}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.01
  - id: median70
    each: space
    statement: "Median error in {}, with 70% of the RTTs known"
    location: figure 9(b)
    published: {3d: 0.656, 7d: 0.612, 3d_height: 1.078}
    known: digitised
    measured: 'mean(where(unseen_median_relative_error, {known: r70, space: {}}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.01
  - id: order
    statement: Seven dimensions have a lower median error than three, and three with a height have a higher one
    location: section VII-A
    published: 7D < 3D < 3D + height
    known: read
    measured: >-
      [mean(where(unseen_median_relative_error, {known: r30, space: 7d})), mean(where(unseen_median_relative_error, {known: r30, space: 3d})),
      mean(where(unseen_median_relative_error, {known: r30, space: 3d_height}))]
    kind: order
    order: rising
    finding: Our three errors are almost equal. The claims height-hurts and dimensions-help demand an effect of some size, and decide the finding.
  - id: height-hurts
    statement: A height raises the median error of three dimensions by at least 10% (our bound)
    location: section VII-A, figure 9(a)
    published: 1.74
    known: derived
    measured: 'mean(where(unseen_median_relative_error, {known: r30, space: 3d_height})) / mean(where(unseen_median_relative_error, {known: r30, space: 3d}))'
    kind: at_least
    expect: "1.1"
  - id: dimensions-help
    statement: Seven dimensions have at most 95% of the median error of three (our bound)
    location: section VII-A, figure 9(a)
    published: 0.883
    known: derived
    measured: 'mean(where(unseen_median_relative_error, {known: r30, space: 7d})) / mean(where(unseen_median_relative_error, {known: r30, space: 3d}))'
    kind: at_most
    expect: "0.95"
controls:
  - name: same-space
    change: every space has three dimensions and no height
    set: {system.dimensions: 3, system.height: false}
    sweep: {known: [r30], space: [3d, 7d, 3d_height], network.dataset: ["seattle99:7", "seattle99:53", "seattle99:65"]}
    trials: 10
    fails: [height-hurts, dimensions-help]
  - name: line
    change: the space of seven dimensions has one
    set: {system.dimensions: 1}
    where: {space: 7d}
    sweep: {known: [r30], space: [3d, 7d, 3d_height], network.dataset: ["seattle99:7", "seattle99:53", "seattle99:65"]}
    trials: 3
    fails: [order]
scorecard:
  - item: Figure 9
    topic: errors on Seattle
    shows: On Seattle, more dimensions help a little, and a height hurts
    effect: [height-hurts, dimensions-help]
    numbers: [median30, median70]
    quantities:
      - {name: "Median error in 3D, with 30% of the RTTs known", claim: median30-3d, digits: 3, headline: true}
      - {name: Median error in 3D with a height, claim: median30-3d-height, digits: 3}
      - name: Error with a height, relative to none
        claim: height-hurts
        digits: 2
        cause: The paper's code may have expected milliseconds, whereas this dataset is in seconds.
    table:
      columns:
        - {name: "Median, 30% known", claim: median30, digits: 3}
        - {name: "Median, 70% known", claim: median70, digits: 3}
    setup: changed
    note: RTTs above 10 s count as missing. A match on Seattle is weak evidence, because one constant for every pair has a lower median error than any of these values.

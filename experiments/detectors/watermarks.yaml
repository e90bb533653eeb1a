id: detectors/watermarks
version: 1
title: Watermarks of Rapid's cut detector
source: {paper: rapid2018, figure: 11}
question: How often does a member propose to remove only some of those that crashed together?
method: |
  In Rapid, ten observers monitor each member and raise alerts if it fails. A member proposes removing everyone with at least H
  alerts, once nobody has between L and H. A proposal is early if it omits one of several members that crashed together.

  The paper fails 2, 4, 8, or 16 of 1,000 processes, and delivers the alerts to each process in 20 random orders. `early_cut`
  calculates the same probability exactly. Each published rate p comes from about 20,000 proposals, so its standard deviation is
  √(p(1 − p)/20,000). Each claim allows three standard deviations of its largest rate.

  To show the effect of early proposals, we also simulate four of 32 members crashing at once. Unless 75% of the cluster makes
  the same proposal, it votes again or removes the four in two steps.
worlds: [simulation]
system: {protocol: rapid, members: 32, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [15s, 16s]}, crash: {members: 4}}]
run: {duration: 30s, stop_when: removed}
sweep:
  high: [6, 7, 8, 9]
  low: [1, 2, 3, 4]
trials: {smoke: 2, standard: 20, full: 500}
measure: [removal]
figures:
  - name: watermarks
    title: Early proposals when members fail together
    caption: Two members fail. Lines are computed, points are published. A wide gap between the watermarks makes early proposals rare.
    x: low
    y: [{label: computed, value: '100 * early_cut(10, high, low, 2)'}]
    series: [high]
    levels: {high: "H = {}"}
    x_axis: {label: Low watermark L, unit: alerts, min: 0, max: 5}
    y_axis: {label: Early proposals, unit: "%", scale: log}
    published:
      - {label: H = 6, known: digitised, source: figure 11, where: {high: 6}, points: [[1, 1.04], [2, 5.78], [3, 16.47], [4, 36.74]]}
      - {label: H = 7, known: digitised, source: figure 11, where: {high: 7}, points: [[1, 0.30], [2, 2.06], [3, 6.82], [4, 18.30]]}
      - {label: H = 8, known: digitised, source: figure 11, where: {high: 8}, points: [[1, 0.04], [2, 0.59], [3, 2.22], [4, 6.82]]}
      - {label: H = 9, known: digitised, source: figure 11, where: {high: 9}, points: [[1, 0.01], [2, 0.12], [3, 0.53], [4, 1.99]]}
tables:
  - name: watermarks
    title: Early proposals, and the time until simulated clusters agree
    rows: [high, low]
    columns:
      - {label: 2 failures, value: '100 * early_cut(10, high, low, 2)', unit: "%", digits: 2}
      - {label: 4 failures, value: '100 * early_cut(10, high, low, 4)', unit: "%", digits: 2}
      - {label: 8 failures, value: '100 * early_cut(10, high, low, 8)', unit: "%", digits: 2}
      - {label: 16 failures, value: '100 * early_cut(10, high, low, 16)', unit: "%", digits: 2}
      - {label: 'Removed by all, 4 of 32', value: mean(removal), unit: periods, digits: 1}
      - {label: Slowest removal, value: max(removal), unit: periods, digits: 1}
claims:
  - id: gap-2
    statement: Calculated rate of early proposals if H − L = 2
    location: figure 11
    published: [36.74, 36.94, 23.78, 12.59]
    known: digitised
    measured: >-
      100 * early_cut(10, 6,
      4,
      [2, 4, 8, 16])
    kind: absolute
    tolerance: 1.0
    unit: "%"
    digits: 2
  - id: gap-3
    statement: Calculated rate of early proposals if H − L = 3
    location: figure 11
    published: [16.47, 10.87, 3.81, 1.52, 18.3, 11.76, 4.28, 1.57]
    known: digitised
    measured: >-
      100 * early_cut(10, [6, 6, 6, 6, 7, 7, 7, 7],
      [3, 3, 3, 3, 4, 4, 4, 4],
      [2, 4, 8, 16, 2, 4, 8, 16])
    kind: absolute
    tolerance: 0.8
    unit: "%"
    digits: 2
  - id: gap-4
    statement: Calculated rate of early proposals if H − L = 4
    location: figure 11
    published: [5.78, 1.74, 0.33, 0.09, 6.82, 2.52, 0.54, 0.17, 6.82, 2.34, 0.47, 0.08]
    known: digitised
    measured: >-
      100 * early_cut(10, [6, 6, 6, 6, 7, 7, 7, 7, 8, 8, 8, 8],
      [2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 4],
      [2, 4, 8, 16, 2, 4, 8, 16, 2, 4, 8, 16])
    kind: absolute
    tolerance: 0.5
    unit: "%"
    digits: 2
  - id: gap-5
    statement: Calculated rate of early proposals if H − L = 5
    location: figure 11
    published: [1.04, 0.15, 0.03, 0, 2.06, 0.22, 0.04, 0.01, 2.22, 0.34, 0.03, 0.01, 1.99, 0.23, 0.03, 0]
    known: digitised
    measured: >-
      100 * early_cut(10, [6, 6, 6, 6, 7, 7, 7, 7, 8, 8, 8, 8, 9, 9, 9, 9],
      [1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 4],
      [2, 4, 8, 16, 2, 4, 8, 16, 2, 4, 8, 16, 2, 4, 8, 16])
    kind: absolute
    tolerance: 0.3
    unit: "%"
    digits: 2
  - id: gap-6
    statement: Calculated rate of early proposals if H − L is 6 or more
    location: figure 11
    published: [0.3, 0.01, 0, 0, 0.04, 0, 0, 0, 0.59, 0.05, 0, 0, 0.01, 0, 0, 0, 0.12, 0, 0, 0, 0.53, 0.03, 0, 0]
    known: digitised
    measured: >-
      100 * early_cut(10, [7, 7, 7, 7, 8, 8, 8, 8, 8, 8, 8, 8, 9, 9, 9, 9, 9, 9, 9, 9, 9, 9, 9, 9],
      [1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3],
      [2, 4, 8, 16, 2, 4, 8, 16, 2, 4, 8, 16, 2, 4, 8, 16, 2, 4, 8, 16, 2, 4, 8, 16])
    kind: absolute
    tolerance: 0.15
    unit: "%"
    digits: 2
  - id: gap-by-one
    statement: By calculation, widening H − L from 5 to 6 makes early proposals 4 times rarer with two failures
    location: text on figure 11
    published: 4
    known: read
    measured: '(early_cut(10, 7, 2, 2) + early_cut(10, 8, 3, 2) + early_cut(10, 9, 4, 2)) / (early_cut(10, 7, 1, 2) + early_cut(10, 8, 2, 2) + early_cut(10, 9, 3, 2))'
    kind: relative
    tolerance: 15%
    digits: 1
  - id: slower
    statement: Removing crashed members takes longer with watermarks of 6 and 4 than with the paper's 9 and 3
    location: derived from figure 11
    known: expected
    published: longer
    measured: 'mean(where(removal, {high: 6, low: 4})) > mean(where(removal, {high: 9, low: 3}))'
    kind: order
scorecard:
  - {item: Figure 11, missing: "A formula of ours gives its values. That tests the figure, and not our simulation of Rapid."}

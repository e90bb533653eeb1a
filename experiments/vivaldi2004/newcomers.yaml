id: vivaldi2004/newcomers
version: 1
title: Effect of joining hosts on a stable map
source: {paper: vivaldi2004, section: on joining hosts}
question: Do joining hosts disturb the coordinates of the others?
method: |
  400 hosts form a grid with a spacing of 10 ms. A random half of them runs Vivaldi in two dimensions for 1000 s; then the other
  half joins at the origin. Every second, each host samples one of its 32 random neighbors that are present. The time step is
  constant (δ = 0.05) or adaptive (c_c = c_e = 0.25).

  The figures show the error of all hosts, of the old hosts among themselves, and of the new hosts. They also show how far the
  old hosts have moved since the join.

  The numbers of hosts, δ and the times come from our recollection of the paper. The spacing, the neighbors and the 1000 s are
  ours.

  With the constant step, the old hosts haven't converged when the others join, so their error is higher even without a join.
  We added the claim "disturbed" and its control after seeing that.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: false, neighbours: 32, ce: 0.25}
network: {grid: {nodes: 400, spacing: 10ms}}
faults: [{at: 1000s, join: {nodes: 200}}]
run: {duration: 1300s, every: 10s}
sweep:
  step:
    - {name: constant, label: "constant, δ = 0.05", style: vivaldi-2d, set: {system.time_step: constant, system.delta: 0.05}}
    - {name: adaptive, label: "adaptive, c_c = 0.25", style: vivaldi-2d-height, set: {system.time_step: adaptive, system.cc: 0.25}}
trials: {smoke: 1, standard: 8, full: 50}
profiles:
  smoke: {set: {network.grid.nodes: 100, faults.0.join.nodes: 50, run.every: 20s}}
measure: [error_over_time_ms, error_over_time, old_error_over_time_ms, new_error_over_time_ms, old_displacement_over_time_ms]
figures:
  - name: error
    title: Error of all hosts over time, as new hosts join
    caption: At 1,000 s, 200 hosts join.
    kind: curve
    statistic: median
    band: [0.25, 0.75]
    y: [error_over_time_ms]
    series: [step]
    events: [{label: new hosts join, key: faults.0}]
    x_axis: {label: Time, unit: s}
    y_axis: {label: Median error of a host, unit: ms, scale: log}
  - name: old
    title: Error of the old hosts among themselves
    kind: curve
    statistic: median
    band: [0.25, 0.75]
    y: [old_error_over_time_ms]
    series: [step]
    events: [{label: new hosts join, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 990, max: 1300}
    y_axis: {label: Median error of a host, unit: ms}
  - name: new
    title: Error of the new hosts
    kind: curve
    statistic: median
    band: [0.25, 0.75]
    y: [new_error_over_time_ms]
    series: [step]
    events: [{label: new hosts join, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 990, max: 1300}
    y_axis: {label: Median error of a host, unit: ms, scale: log}
  - name: displacement
    title: Movement of the old hosts since the join
    kind: curve
    statistic: median
    band: [0.25, 0.75]
    y: [old_displacement_over_time_ms]
    series: [step]
    events: [{label: new hosts join, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 990, max: 1300}
    y_axis: {label: Median displacement, unit: ms}
claims:
  - id: old-stay
    statement: 50 s after the join, the adaptive time step has moved old hosts less than 10% as far as the constant one
    location: readers' notes on joining hosts
    published: old hosts stay with the adaptive step
    known: second-hand
    measured: 'mean(at(where(old_displacement_over_time_ms, {step: adaptive}), 1050)) < 0.1 * mean(at(where(old_displacement_over_time_ms, {step: constant}), 1050))'
    kind: order
  - id: old-accurate
    statement: 50 s after the join, old hosts have less than 10% of the error with the adaptive time step that they have with the constant one
    location: readers' notes on joining hosts
    published: new hosts disturb old ones with the constant step
    known: second-hand
    measured: 'mean(at(where(old_error_over_time_ms, {step: adaptive}), 1050)) < 0.1 * mean(at(where(old_error_over_time_ms, {step: constant}), 1050))'
    kind: order
  - id: disturbed
    statement: With the constant time step, the old hosts' error is at least 1 ms higher 50 s after the join than at the join (our bound)
    location: readers' notes on joining hosts
    published: new hosts disturb old ones with the constant step
    known: second-hand
    measured: 'mean(at(where(old_error_over_time_ms, {step: constant}), 1050)) - mean(at(where(old_error_over_time_ms, {step: constant}), 1000))'
    kind: at_least
    expect: "1"
    unit: ms
  - id: sooner
    statement: 50 s after the join, new hosts have less than 50% of the error with the adaptive time step that they have with the constant one
    location: our memory of the paper
    published: converges much sooner
    known: remembered
    measured: 'mean(at(where(new_error_over_time_ms, {step: adaptive}), 1050)) < 0.5 * mean(at(where(new_error_over_time_ms, {step: constant}), 1050))'
    kind: order
  - id: old-moved
    statement: 50 s after the join, old hosts have moved less with the adaptive time step than with the constant one
    location: our question
    published: adaptive < constant
    known: expected
    measured: >-
      [mean(at(where(old_displacement_over_time_ms, {step: adaptive}), 1050)),
      mean(at(where(old_displacement_over_time_ms, {step: constant}), 1050))]
    kind: order
    order: rising
    unit: ms
  - id: old-error
    statement: 50 s after the join, old hosts have a lower error with the adaptive time step than with the constant one
    location: our question
    published: adaptive < constant
    known: expected
    measured: >-
      [mean(at(where(old_error_over_time_ms, {step: adaptive}), 1050)),
      mean(at(where(old_error_over_time_ms, {step: constant}), 1050))]
    kind: order
    order: rising
    unit: ms
controls:
  - name: constant
    change: the time step does not adapt
    set: {system.time_step: constant, system.delta: 0.05}
    trials: 4
    fails: [old-stay, old-accurate]
  - name: one-joins
    change: only one host joins
    set: {faults.0.join.nodes: 1}
    sweep: {step: [constant]}
    trials: 4
    fails: [disturbed]
scorecard:
  - item: Joining hosts
    name: newcomers
    shows: New hosts disturb old ones far less with adaptive steps than with constant ones
    effect: [disturbed, old-stay, old-accurate]
    plot: [error, displacement]
    quantities:
      - {name: "Old hosts' movement 50 s after the join, adaptive step", claim: old-moved, number: 1}
      - {name: "Old hosts' movement 50 s after the join, constant step", claim: old-moved, number: 2}
      - {name: "Old hosts' error 50 s after the join, adaptive step", claim: old-error, number: 1}
      - {name: "Old hosts' error 50 s after the join, constant step", claim: old-error, number: 2}
    setup: changed
    note: We couldn't check our grid against the paper's. With the constant step, the old hosts have part of their error before the join.

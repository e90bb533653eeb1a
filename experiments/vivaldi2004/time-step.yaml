id: vivaldi2004/time-step
version: 2
title: Convergence with constant and adaptive time steps
source: {paper: vivaldi2004, section: on time steps}
question: Which time step makes coordinates converge fast and stay steady?
method: |
  Each host of a dataset starts at the origin, in two dimensions with a height. Every second it samples one of its 32 fixed
  random neighbors, which it chooses at random each time, as in the authors' simulator. The time step is constant (δ) or
  adaptive (c_c), with c_e = 0.25.

  There are two errors. One is the median over all hosts of a host's median absolute error, the other the median relative error
  of all pairs.

  The paper used King's 1740 hosts. Its values of δ and c_c, and which of them is best, come from a reader's notes. We do not
  know how long it ran. After seeing results, we chose a one-hour run: after 600 s, δ = 0.01 has not yet converged.

  One sample per second is our choice. The authors' hosts take about 7.5, so compare the two by samples, never by seconds. Which
  constant step is best depends on the length of the run: among 226 other hosts, both programs prefer δ = 0.1 after 3,600
  samples, and δ = 0.01 after 27,000.

  We added the claim adaptive-quicker and its control after seeing results. Between two hosts with equal error estimates, the
  adaptive step is c_c / 2, so the control uses that constant.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: true, neighbours: 32, ce: 0.25}
network: {dataset: synthetic-internet}
run: {duration: 3600s, every: 120s}
sweep:
  network.dataset: [synthetic-internet, planetlab490, king1740]
  step:
    - {name: constant_0.001, label: δ = 0.001, style: level-1, set: {system.time_step: constant, system.delta: 0.001}}
    - {name: constant_0.01, label: δ = 0.01, style: level-2, set: {system.time_step: constant, system.delta: 0.01}}
    - {name: constant_0.1, label: δ = 0.1, style: level-3, set: {system.time_step: constant, system.delta: 0.1}}
    - {name: constant_1, label: δ = 1.0, style: level-5, set: {system.time_step: constant, system.delta: 1.0}}
    - {name: adaptive_0.05, label: c_c = 0.05, style: level-1, set: {system.time_step: adaptive, system.cc: 0.05}}
    - {name: adaptive_0.1, label: c_c = 0.1, style: level-2, set: {system.time_step: adaptive, system.cc: 0.1}}
    - {name: adaptive_0.25, label: c_c = 0.25, style: level-3, set: {system.time_step: adaptive, system.cc: 0.25}}
    - {name: adaptive_0.5, label: c_c = 0.5, style: level-4, set: {system.time_step: adaptive, system.cc: 0.5}}
    - {name: adaptive_1, label: c_c = 1.0, style: level-5, set: {system.time_step: adaptive, system.cc: 1.0}}
trials: {smoke: 1, standard: 12, full: 30}
recompute: all
profiles:
  smoke: {sweep: {step: [constant_0.01, adaptive_0.25], network.dataset: [synthetic-internet]}, set: {run.duration: 120s}}
  standard: {sweep: {network.dataset: [planetlab490, king1740]}}
measure: [error_over_time_ms, error_over_time, node_median_absolute_error_ms, median_relative_error, movement_ms]
figures:
  - name: both
    title: Error over time with constant (δ) and adaptive (c_c) time steps
    kind: curve
    y: [error_over_time_ms]
    series: [step]
    facet: dataset
    where: {step: [constant_0.001, constant_0.01, constant_1, adaptive_0.25]}
    statistic: median
    band: [0.25, 0.75]
    x_axis: {label: Time, unit: s}
    y_axis: {label: Median error of a host, unit: ms, scale: log}
  - name: constant
    title: Error over time with constant time steps
    kind: curve
    y: [error_over_time_ms]
    series: [step]
    facet: dataset
    where: {step: [constant_0.001, constant_0.01, constant_0.1, constant_1]}
    x_axis: {label: Time, unit: s}
    y_axis: {label: Median error of a host, unit: ms, scale: log}
  - name: adaptive
    title: Error over time with adaptive time steps
    kind: curve
    y: [error_over_time_ms]
    series: [step]
    facet: dataset
    where: {step: [adaptive_0.05, adaptive_0.1, adaptive_0.25, adaptive_0.5, adaptive_1]}
    x_axis: {label: Time, unit: s}
    y_axis: {label: Median error of a host, unit: ms, scale: log}
tables:
  - name: steps
    title: Error and movement after an hour, by time step
    rows: [dataset, step]
    except: {dataset: king1740}
    columns:
      - {label: After 120 s, unit: ms, value: 'mean(at(error_over_time_ms, 120))', digits: 1}
      - {label: After an hour, unit: ms, value: mean(node_median_absolute_error_ms), digits: 1, interval: true}
      - {label: Relative error, value: mean(median_relative_error), digits: 3}
      - {label: Movement per sample, unit: ms, value: mean(movement_ms), digits: 2}
claims:
  - id: too-slow
    statement: After 600 s, the error with δ = 0.001 is more than twice that with δ = 0.1
    location: readers' notes on time steps
    published: too slow
    known: second-hand
    measured: 'mean(at(where(error_over_time_ms, {dataset: planetlab490, step: constant_0.001}), 600)) > 2 * mean(at(where(error_over_time_ms, {dataset: planetlab490, step: constant_0.1}), 600))'
    kind: order
  - id: jumps
    statement: With δ = 1.0, hosts move more than ten times as far per sample as with δ = 0.1, and the error is more than twice as large
    location: readers' notes on time steps
    published: jumps back and forth
    known: second-hand
    measured: 'mean(where(movement_ms, {dataset: planetlab490, step: constant_1})) > 10 * mean(where(movement_ms, {dataset: planetlab490, step: constant_0.1})) and mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: constant_1})) > 2 * mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: constant_0.1}))'
    kind: order
  - id: best-constant
    statement: After an hour, δ = 0.01 has the lowest error of the constant time steps
    location: readers' notes on time steps
    published: 0.01 is best
    known: second-hand
    measured: 'mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: constant_0.01})) < min(mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: constant_0.001})), mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: constant_0.1})), mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: constant_1})))'
    kind: order
  - id: adaptive-quick
    statement: After 120 s, c_c = 0.25 has a lower error than smaller values of c_c
    location: readers' notes on time steps
    published: quick error reduction
    known: second-hand
    measured: '[mean(at(where(error_over_time_ms, {dataset: planetlab490, step: adaptive_0.05}), 120)), mean(at(where(error_over_time_ms, {dataset: planetlab490, step: adaptive_0.1}), 120)), mean(at(where(error_over_time_ms, {dataset: planetlab490, step: adaptive_0.25}), 120))]'
    kind: order
    order: falling
  - id: adaptive-quicker
    statement: After 120 s, c_c = 0.25 has a lower error than δ = 0.001, 0.01, 0.1 and 1.0
    location: readers' notes on time steps
    published: adaptive < the best constant step
    known: second-hand
    measured: >-
      [mean(at(where(error_over_time_ms, {dataset: planetlab490, step: adaptive_0.25}), 120)),
      min(mean(by(at(where(error_over_time_ms, {dataset: planetlab490, step: [constant_0.001, constant_0.01, constant_0.1, constant_1]}), 120), "step")))]
    kind: order
    order: rising
    unit: ms
  - id: adaptive-steady
    statement: After an hour, c_c = 0.25 has a lower error than larger values of c_c
    location: readers' notes on time steps
    published: low oscillation
    known: second-hand
    measured: '[mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: adaptive_0.25})), mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: adaptive_0.5})), mean(where(node_median_absolute_error_ms, {dataset: planetlab490, step: adaptive_1}))]'
    kind: order
    order: rising
  - id: adaptive-steady-movement
    statement: After an hour, hosts move less per sample with c_c = 0.25 than with larger values of c_c
    location: readers' notes on time steps
    published: low oscillation
    known: second-hand
    measured: '[mean(where(movement_ms, {dataset: planetlab490, step: adaptive_0.25})), mean(where(movement_ms, {dataset: planetlab490, step: adaptive_0.5})), mean(where(movement_ms, {dataset: planetlab490, step: adaptive_1}))]'
    kind: order
    order: rising
  - id: small-step
    statement: After 600 s, the error is lower with δ = 0.1 than with δ = 0.001
    location: our question
    published: lower
    known: expected
    measured: >-
      [mean(at(where(error_over_time_ms, {dataset: planetlab490, step: constant_0.1}), 600)),
      mean(at(where(error_over_time_ms, {dataset: planetlab490, step: constant_0.001}), 600))]
    kind: order
    order: rising
    unit: ms
  - id: large-step
    statement: Hosts move less per sample with δ = 0.1 than with δ = 1.0
    location: our question
    published: less
    known: expected
    measured: >-
      [mean(where(movement_ms, {dataset: planetlab490, step: constant_0.1})),
      mean(where(movement_ms, {dataset: planetlab490, step: constant_1}))]
    kind: order
    order: rising
    unit: ms
controls:
  - name: one-step
    change: all hosts take the same constant step
    set: {system.time_step: constant, system.delta: 0.1}
    sweep: {network.dataset: [planetlab490], step: [constant_0.001, constant_0.1, constant_1, adaptive_0.05, adaptive_0.1, adaptive_0.25]}
    trials: 3
    fails: [too-slow, jumps, adaptive-quick]
  - name: not-adaptive
    change: a constant step of 0.125 replaces the adaptive one
    set: {system.time_step: constant, system.delta: 0.125}
    where: {step: adaptive_0.25}
    sweep: {network.dataset: [planetlab490], step: [constant_0.1, adaptive_0.25]}
    trials: 12
    fails: [adaptive-quicker]
scorecard:
  - item: Time steps
    name: time-step
    shows: Small constant steps are slow, and large ones jump
    effect: [too-slow, jumps]
    quantities:
      - {name: "Error after 600 s, δ = 0.001", claim: small-step, number: 2, digits: 1}
      - {name: "Error after 600 s, δ = 0.1", claim: small-step, number: 1, digits: 1}
      - {name: "Movement per sample, δ = 0.1", claim: large-step, number: 1, digits: 1}
      - {name: "Movement per sample, δ = 1.0", claim: large-step, number: 2, digits: 1}
    setup: other_data
  - item: Adaptive steps
    name: adaptive-steps
    shows: From a cold start, the adaptive step converges sooner than the paper's constant ones
    effect: [adaptive-quicker]
    plot: both-planetlab490
    quantities:
      - {name: "Error after 120 s, adaptive step", claim: adaptive-quicker, number: 1, digits: 1}
      - {name: "Error after 120 s, δ = 0.1", claim: adaptive-quicker, number: 2, digits: 1}
    setup: other_data
    note: A constant step of 0.125 also beats them, so the gain comes from the step's size. Adapting it does help when hosts join later.

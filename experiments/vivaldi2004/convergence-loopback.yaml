id: vivaldi2004/convergence-loopback
version: 1
title: Vivaldi's convergence on real processes
source: {paper: vivaldi2004}
question: Do coordinates converge as fast on real processes as in the simulator?
method: |
  32 members run on random hosts of the built-in dataset synthetic-internet. Each is a process of swim/live on the loopback
  interface, and delays its packets by half of the dataset's RTT. It probes one member per second, times the probe with the real
  clock, and updates its coordinate with Serf's version of Vivaldi. The delays start when the cluster has formed, so a process can
  take a few samples without them. The two worlds choose different hosts. The paper has no figure with this setup.

  The processes share the simulator's protocol code, so they test its clock and network, and not our reading of the paper. We
  committed the claims before recording, but had seen a pilot on a busy machine, whose trials aren't included.
worlds: [simulation, loopback]
system: {protocol: swim, preset: deployed, members: 32, coordinates: {preset: serf}}
network: {dataset: synthetic-internet}
run: {duration: 122s}
sweep:
  world:
    - {name: simulation, label: simulator, style: simulation, set: {world: simulation}}
    - {name: loopback, label: real processes, style: loopback, set: {world: loopback}}
trials: {smoke: 1, standard: 6, full: 6}
measure: [coordinate_error, coordinate_error_over_time]
figures:
  - name: convergence-loopback
    title: Error of the predicted RTTs over time, on real processes and in the simulator
    caption: The error is the median over all pairs of 32 members. Each member takes one sample per protocol period, which is 1 s.
    kind: curve
    y: [coordinate_error_over_time]
    series: [world]
    x_axis: {label: Time, unit: protocol periods, min: 0}
    y_axis: {label: Median relative error, min: 0}
tables:
  - name: error
    title: "Vivaldi: median error of the predicted RTTs, in percent"
    rows: [world]
    columns:
      - {label: After 22 periods, value: '100 * mean(at(coordinate_error_over_time, 22))', digits: 1, interval: true}
      - {label: After 122 periods, value: 100 * mean(coordinate_error), digits: 1, interval: true}
values:
  - {id: real, value: '100 * mean(where(coordinate_error, {world: loopback}))', digits: 1}
  - {id: simulated, value: '100 * mean(where(coordinate_error, {world: simulation}))', digits: 1}
claims:
  - id: error
    statement: After two minutes, the error of real processes is within 0.03 of the simulator's
    location: our simulator
    known: expected
    expect: 'mean(where(coordinate_error, {world: simulation}))'
    measured: 'mean(where(coordinate_error, {world: loopback}))'
    kind: absolute
    tolerance: 0.03
  - id: converges
    statement: After two minutes, real processes predict RTTs with a median error of at most 15%
    location: our bound
    published: 0.15
    known: expected
    measured: 'mean(where(coordinate_error, {world: loopback}))'
    kind: at_most

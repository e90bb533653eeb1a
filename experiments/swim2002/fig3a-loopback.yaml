id: swim2002/fig3a-loopback
version: 1
title: Figure 3(a) on real processes
source: {paper: swim2002, figure: "3(a)"}
question: Do real processes detect a crash as soon as simulated members?
method: |
  This repeats swim2002/fig3a in elapsed time at five cluster sizes, with the paper's timers. Each member is a process that sends
  UDP on the loopback interface, and one is killed after about 5 s. Each simulated trial pools 10 runs.

  The processes share the simulator's protocol code, so they test its clock and network, and not our reading of the paper. We
  committed the claims before recording, but had seen a pilot on a busy machine, whose trials aren't included.
worlds: [simulation, loopback]
system: {protocol: swim, preset: paper, ping_req_members: 1}
faults: [{at: {uniform: [4s, 6s]}, crash: {members: 1}}]
run: {duration: 200s, stop_when: detected}
sweep:
  members: [8, 16, 24, 32, 40]
  world:
    - {name: simulation, label: simulator, style: simulation, set: {world: simulation, network.latency: {uniform: [200us, 800us]}, run.pool: 10}}
    - {name: loopback, label: real processes, style: loopback, set: {world: loopback}}
trials: {smoke: 4, standard: 40, full: 40}
profiles:
  smoke: {sweep: {members: [16]}}
measure: [first_detection, undetected]
figures:
  - name: fig3a-loopback
    title: Time from a crash to its first detection, on real processes and in the simulator
    caption: Our lines are means of many crashes. Each published point is a single crash.
    x: members
    y: [first_detection]
    series: [world]
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 4, max: 44}
    y_axis: {label: First detection, unit: protocol periods, min: 0, max: 5}
    reference: [{label: "mean of the published crashes, 1.76", y: "1.757"}]
    published:
      - label: single crashes, published
        known: digitised
        source: figure 3(a)
        points: [[8, 2.08], [9, 2.05], [10, 1.04], [11, 0.53], [12, 0.82], [13, 3.58], [15, 3.52], [16, 3.42], [17, 2.52], [18, 1.16], [19, 2.33], [20, 2.96], [21, 1.48], [22, 1.38], [23, 1.27], [24, 1.56], [26, 0.80], [27, 4.44], [28, 0.50], [29, 1.65], [30, 1.64], [31, 1.28], [32, 0.68], [33, 1.98], [34, 1.61], [35, 1.52], [37, 0.57], [38, 0.47], [40, 2.12]]
tables:
  - name: detection
    title: "SWIM, Figure 3(a): periods until a crash is detected"
    rows: [world]
    columns:
      - {label: Mean over all sizes, value: mean(first_detection), digits: 2, interval: true}
      - {label: Published, published: [[simulation, 1.76], [loopback, 1.76]], known: derived, digits: 2}
values:
  - {id: real, value: 'mean(where(first_detection, {world: loopback}))', digits: 2}
  - {id: simulated, value: 'mean(where(first_detection, {world: simulation}))', digits: 2}
claims:
  - id: detection
    statement: Real processes detect a crash as soon as simulated members, within 20%
    location: our simulator
    known: expected
    expect: 'mean(where(first_detection, {world: simulation}))'
    measured: 'mean(where(first_detection, {world: loopback}))'
    kind: relative
    tolerance: 20%
    unit: periods
  - id: published
    statement: Real processes detect a crash within 25% of the published mean time
    location: figure 3(a)
    published: 1.757
    known: derived
    measured: 'mean(where(first_detection, {world: loopback}))'
    kind: relative
    tolerance: 25%
    unit: periods

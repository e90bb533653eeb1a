id: swim2002/fig3b-loopback
version: 1
title: Figure 3(b) on real processes
source: {paper: swim2002, figure: "3(b)"}
question: Does the news of a crash spread as fast among real processes as in the simulator?
method: |
  This repeats swim2002/fig3b for SWIM+Inf.+Susp., with the paper's cluster sizes and timers. Each member is a process that sends
  UDP on the loopback interface, and one is killed after about 5 s. Each simulated trial pools 10 runs.

  The processes share the simulator's protocol code, so they test its clock and network, and not our reading of the paper. We
  committed the claims before recording, but had seen a pilot on a busy machine, whose trials aren't included.
  After that pilot, we expected to miss the published 2.07, as the simulator does.
worlds: [simulation, loopback]
system: {protocol: swim, preset: paper, ping_req_members: 1}
faults: [{at: {uniform: [4s, 6s]}, crash: {members: 1}}]
run: {duration: 200s, stop_when: removed}
sweep:
  members: [6, 13, 20, 28, 35, 43, 52, 56]
  world:
    - {name: simulation, label: simulator, style: simulation, set: {world: simulation, network.latency: {uniform: [200us, 800us]}, run.pool: 10}}
    - {name: loopback, label: real processes, style: loopback, set: {world: loopback}}
trials: {smoke: 3, standard: 10, full: 10}
profiles:
  smoke: {sweep: {members: [28]}}
measure: [infection_median, infection_max]
figures:
  - name: fig3b-loopback
    title: Time until half of the members know of a crash, on real processes and in the simulator
    caption: The time starts at the first detection. Our lines are means of many crashes. Each published point is a single crash.
    x: members
    y: [infection_median]
    series: [world]
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 0, max: 60}
    y_axis: {label: From first detection until half know, unit: periods, min: 0, max: 3.6}
    published:
      - label: single crashes, published
        known: digitised
        source: figure 3(b)
        points: [[6, 1.03], [13, 1.27], [20, 3.02], [28, 3.03], [35, 1.97], [43, 2.49], [52, 1.51], [56, 2.26]]
tables:
  - name: infection
    title: "SWIM, Figure 3(b): periods from the first detection until half of the members know"
    rows: [world]
    columns:
      - {label: Mean over all sizes, value: mean(infection_median), digits: 2, interval: true}
      - {label: Published, published: [[simulation, 2.07], [loopback, 2.07]], known: derived, digits: 2}
values:
  - {id: real, value: 'mean(where(infection_median, {world: loopback}))', digits: 2}
  - {id: simulated, value: 'mean(where(infection_median, {world: simulation}))', digits: 2}
claims:
  - id: median
    statement: Half of the real processes know of a crash as soon as in the simulator, within 20%
    location: our simulator
    known: expected
    expect: 'mean(where(infection_median, {world: simulation}))'
    measured: 'mean(where(infection_median, {world: loopback}))'
    kind: relative
    tolerance: 20%
    unit: periods
  - id: last
    statement: The last real process knows of a crash as soon as in the simulator, within 20%
    location: our simulator
    known: expected
    expect: 'mean(where(infection_max, {world: simulation}))'
    measured: 'mean(where(infection_max, {world: loopback}))'
    kind: relative
    tolerance: 20%
    unit: periods
  - id: published
    statement: Half of the real processes know of a crash within 25% of the published mean time
    location: figure 3(b)
    published: 2.07
    known: derived
    measured: 'mean(where(infection_median, {world: loopback}))'
    kind: relative
    tolerance: 25%
    unit: periods
    finding: The simulator misses this value by as much (swim2002/fig3b), so real clocks and sockets don't change our result.

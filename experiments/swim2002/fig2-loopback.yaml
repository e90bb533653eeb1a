id: swim2002/fig2-loopback
version: 1
title: Figure 2 on real processes
source: {paper: swim2002, figure: 2}
question: Do real processes send as many messages as simulated members?
method: |
  This repeats swim2002/fig2 at four of its cluster sizes, with the paper's timers. Each member is a process that sends UDP on
  the loopback interface. We count all members' messages over 40 protocol periods, whereas the paper measured a single member.

  The processes share the simulator's protocol code, so they test its clock and network, and not our reading of the paper. We
  committed the claims before recording, but had seen a pilot on a busy machine, whose trials aren't included.
worlds: [simulation, loopback]
system: {protocol: swim, preset: paper}
run: {warmup: 21s, duration: 102s}
sweep:
  members: [5, 21, 36, 55]
  world:
    - {name: simulation, label: simulator, style: simulation, set: {world: simulation, network.latency: {uniform: [200us, 800us]}}}
    - {name: loopback, label: real processes, style: loopback, set: {world: loopback}}
trials: {smoke: 1, standard: 10, full: 10}
profiles:
  smoke: {sweep: {members: [55]}}
measure: [sent_mean, sent_sd, received_mean]
figures:
  - name: fig2-loopback
    title: Messages that a member sends per protocol period, on real processes and in the simulator
    caption: >-
      Our two lines coincide. They are means over all members, so their confidence intervals are too narrow to see. Each published
      point is the mean of one member, and its bar shows how much the count varies from period to period.
    x: members
    y: [sent_mean]
    series: [world]
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 0, max: 60}
    y_axis: {label: Messages sent per member, unit: per protocol period, min: 0, max: 4}
    published:
      - label: published
        known: digitised
        source: figure 2
        bars: one standard deviation
        points: [[5, 2.08, 1.13, 3.03], [13, 2.11, 0.99, 3.23], [21, 2.10, 1.21, 2.99], [28, 2.00, 1.22, 2.78], [36, 2.02, 1.00, 3.04], [44, 1.98, 1.19, 2.77], [51, 2.13, 0.93, 3.33], [55, 1.98, 1.08, 2.88]]
tables:
  - name: load
    title: "SWIM, Figure 2: messages sent per member and period"
    rows: [members]
    columns:
      - {label: Real processes, value: 'mean(where(sent_mean, {world: loopback}))', digits: 3}
      - {label: Simulator, value: 'mean(where(sent_mean, {world: simulation}))', digits: 3}
      - {label: Published, published: [[5, 2.08], [21, 2.10], [36, 2.02], [55, 1.98]], known: digitised, digits: 2}
values:
  - {id: real, value: 'mean(where(sent_mean, {world: loopback}))', digits: 2}
  - {id: simulated, value: 'mean(where(sent_mean, {world: simulation}))', digits: 2}
claims:
  - id: sent
    statement: Real processes send as many messages as simulated members, within 5%
    location: our simulator
    known: expected
    expect: 'mean(where(sent_mean, {world: simulation}))'
    measured: 'mean(where(sent_mean, {world: loopback}))'
    kind: relative
    tolerance: 5%
    unit: messages
  - id: spread
    statement: The messages per period vary as much as in the simulator, within 15%
    location: our simulator
    known: expected
    expect: 'mean(where(sent_sd, {world: simulation}))'
    measured: 'mean(where(sent_sd, {world: loopback}))'
    kind: relative
    tolerance: 15%
    unit: messages
  - id: published
    statement: A real process sends 2.0 messages per period on average
    location: section 5, figure 2
    published: 2.0
    known: read
    measured: 'mean(where(sent_mean, {world: loopback}))'
    kind: absolute
    tolerance: 0.15

id: swim2002/fig4-loopback
version: 1
title: Figure 4 on real processes
source: {paper: swim2002, figure: 4}
question: Does packet loss shrink a cluster of real processes as it does in the simulator?
method: |
  This repeats swim2002/fig4, with the paper's timers. Each member is a process that sends UDP on the loopback interface, and stops
  when it learns that it was declared dead. A multicast is one datagram to each member. The sender drops 10% of its datagrams.

  The processes share the simulator's protocol code, so they test its clock and network, and not our reading of the paper. We
  committed the claims before recording, but had seen a pilot on a busy machine, whose trials aren't included.
  That pilot agreed with the simulator, so we expected to miss the published 2, 4, and 12.
worlds: [simulation, loopback]
system: {protocol: swim, preset: paper, members: 1, ping_req_members: 1, stop_when_excluded: true}
network: {loss: 10%}
faults: [{at: 3.6s, join: {members: 16, every: 5.03s, via: random}}]
run: {duration: 175s}
sweep:
  variant:
    - {name: basic, label: "Multicast, no suspicion", style: swim-basic, set: {system.dissemination: multicast, system.suspicion: false}}
    - {name: infection, label: "Gossip, no suspicion", style: swim-infection, set: {system.suspicion: false}}
    - {name: suspicion, label: Gossip and suspicion, style: swim-infection-suspicion, set: {system.suspicion: true}}
  world:
    - {name: simulation, label: simulator, style: simulation, set: {world: simulation, network.latency: {uniform: [200us, 800us]}}}
    - {name: loopback, label: real processes, style: loopback, set: {world: loopback}}
trials: {smoke: 1, standard: 12, full: 12}
measure: [group_size, group_size_end]
figures:
  - name: fig4-loopback
    title: Cluster size under 10% packet loss, on real processes and in the simulator
    caption: >-
      17 processes start, one every 5 s. Our lines are the mean length of the running processes' membership lists. The paper calls
      the variants SWIM:Basic, SWIM+Inf., and SWIM+Inf.+Susp.
    kind: curve
    y: [group_size]
    series: [world]
    panels:
      by: variant
      titles: {basic: "Multicast, no suspicion", infection: "Gossip, no suspicion", suspicion: Gossip and suspicion}
    events: [{label: processes join, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 0, max: 175}
    y_axis: {label: Cluster size, unit: members, min: 0, max: 19.5}
    published:
      - label: published run
        known: digitised
        source: figure 4
        draw: step
        where: {variant: basic}
        points: [
          [0, 1], [3.4, 2], [9, 3], [13.6, 4], [14.6, 5], [20.7, 4], [23.7, 5], [27.2, 4], [28.8, 5], [32.8, 4], [33.8, 5],
          [35.3, 4], [38.8, 5], [43.8, 6], [48.8, 5], [48.8, 6], [53.4, 5], [53.9, 6], [58.9, 7], [62.4, 6], [63, 5], [63.3, 4],
          [64, 5], [68.9, 6], [70, 8], [73.9, 7], [80, 6], [83.9, 5], [104.4, 4], [108.5, 3], [133.4, 2], [175, 2]]
      - label: published run
        known: digitised
        source: figure 4
        draw: step
        where: {variant: infection}
        points: [
          [0, 1], [3.5, 2], [8.5, 3], [13.6, 2], [14.1, 3], [18.7, 4], [21.2, 3], [23.8, 4], [23.8, 3], [28.9, 4], [28.9, 3],
          [34, 4], [36.5, 3], [39.1, 4], [42.1, 3], [44.1, 4], [46.6, 3], [49.1, 4], [54.1, 3], [54.1, 4], [59, 5], [59.7, 4],
          [64.2, 3], [65.6, 4], [69.1, 5], [71.6, 4], [74.2, 5], [79.1, 4], [79.1, 5], [85.6, 4], [175, 4]]
      - label: published run
        known: digitised
        source: figure 4
        draw: step
        where: {variant: suspicion}
        points: [
          [0, 1], [3.5, 2], [13.5, 3], [18.5, 4], [23.5, 5], [28.5, 6], [31, 5], [39.1, 6], [44.1, 7], [47.6, 6], [49.6, 7],
          [54.2, 8], [59.1, 9], [64.2, 10], [69.2, 11], [74.1, 12], [84.7, 13], [89.7, 14], [109.7, 13], [122.2, 12], [175, 12]]
tables:
  - name: sizes
    title: "SWIM, Figure 4: members left of 17, at 10% packet loss"
    rows: [variant]
    columns:
      - {label: Real processes, value: 'mean(where(group_size_end, {world: loopback}))', digits: 1}
      - {label: Simulator, value: 'mean(where(group_size_end, {world: simulation}))', digits: 1}
      - {label: Published, published: [[basic, 2], [infection, 4], [suspicion, 12]], known: read}
values: # Here and in the claims, min only ends the confidence interval at the 17 members that started.
  - {id: real, value: 'min(mean(where(group_size_end, {world: loopback, variant: suspicion})), 17)', digits: 1}
  - {id: simulated, value: 'mean(where(group_size_end, {world: simulation, variant: suspicion}))', digits: 1}
claims:
  - id: basic
    statement: With multicast, as many real processes remain as simulated members, give or take one
    location: our simulator
    known: expected
    expect: 'mean(where(group_size_end, {world: simulation, variant: basic}))'
    measured: 'mean(where(group_size_end, {world: loopback, variant: basic}))'
    kind: absolute
    tolerance: 1
    unit: members
  - id: infection
    statement: With gossip, as many real processes remain as simulated members, give or take one
    location: our simulator
    known: expected
    expect: 'mean(where(group_size_end, {world: simulation, variant: infection}))'
    measured: 'mean(where(group_size_end, {world: loopback, variant: infection}))'
    kind: absolute
    tolerance: 1
    unit: members
  - id: suspicion
    statement: With gossip and suspicion, as many real processes remain as simulated members, give or take one
    location: our simulator
    known: expected
    expect: 'mean(where(group_size_end, {world: simulation, variant: suspicion}))'
    measured: 'min(mean(where(group_size_end, {world: loopback, variant: suspicion})), 17)'
    kind: absolute
    tolerance: 1
    unit: members
  - id: published
    statement: With suspicion, the cluster of real processes ends within 25% of the published size
    location: section 5, figure 4
    published: 12
    known: read
    measured: 'min(mean(where(group_size_end, {world: loopback, variant: suspicion})), 17)'
    kind: relative
    tolerance: 25%
    unit: members
    finding: The simulator misses this value by as much (swim2002/fig4), so real clocks and sockets don't change our result.

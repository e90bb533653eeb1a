id: detectors/mistakes
version: 1
title: False positives under packet loss as a cluster grows
source: {paper: swim2002, section: 1}
question: How many healthy members are declared dead when packets are lost?
method: |
  No member crashes, and 10% of packets are lost.

  With SWIM, a probe fails if neither the direct ping nor an indirect one is answered. The suspected member can refute the
  suspicion until the timeout ends. memberlist has its own protocol period of 1 s, all others 2 s.
worlds: [simulation]
system: {protocol: swim}
network: {latency: {uniform: [200us, 800us]}, loss: 10%}
run: {duration: 208s}
sweep:
  members: [8, 16, 32, 64]
  detector:
    - {name: swim, label: SWIM, style: swim}
    - {name: memberlist, label: memberlist with Lifeguard, style: lifeguard, set: {system.preset: deployed, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: heartbeat, label: heartbeats to all, style: heartbeat, set: {system.protocol: heartbeat}}
    - {name: ring, label: ring of monitors, style: ring, set: {system.protocol: heartbeat, system.monitors.next: 3}}
    - {name: tree, label: tree of monitors, style: tree, set: {system.protocol: heartbeat, system.monitors.tree: 2}}
    - {name: monitors, label: random monitors, style: monitors, set: {system.protocol: heartbeat, system.monitors.random: 3}}
    - {name: gossip, label: gossiped counters, style: gossip, set: {system.protocol: gossip, system.timeout_mult: 20}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 4, standard: 15, full: 1000}
measure: [false_positives, standing_end]
figures:
  - name: mistakes
    title: Healthy members that somebody declares dead under packet loss
    caption: The network loses 10% of the packets, and the count covers 208 s.
    x: members
    y: [{value: '100 * (1 - mean(standing_end) / members)'}]
    series: [detector]
    x_axis: {label: Cluster size, unit: members, min: 0, max: 70}
    y_axis: {label: Declared dead, unit: "%", min: 0, max: 100}
tables:
  - name: mistakes
    title: Healthy members declared dead under packet loss
    caption: The network loses 10% of the packets.
    rows: [members, detector]
    columns:
      - {label: Declared dead, value: '100 * (1 - mean(standing_end) / members)', unit: "%", digits: 0}
      - {label: False positives, value: mean(false_positives), unit: a trial, digits: 1, interval: true}

id: detectors/crash
version: 1
title: Load and detection time of failure detectors as a cluster grows
source: {paper: swim2002, section: 1}
question: How do SWIM and other detectors compare when a cluster grows?
method: |
  The SWIM paper rejects all-to-all heartbeats because their load grows quadratically. We crash one member at a random time, and
  run until everyone has removed it. The protocol period is 1 s for memberlist and 2 s for the other detectors.

  SWIM uses its paper's settings. Heartbeats time out after 4.5 periods, and gossiped counters after 20. φ accrual learns its
  timeout from the same heartbeats. In the monitor-based detectors, a few members receive the heartbeats and notify the rest:
  the next three in a ring, the parent and two children in a tree, or three random members. In Rapid, ten observers probe each
  member, and piggyback alerts and proposals on their probes.
worlds: [simulation]
system: {protocol: swim}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [50s, 52s]}, crash: {members: 1}}]
run: {warmup: 10s, duration: 200s, stop_when: removed}
sweep:
  members: [8, 16, 32, 64]
  detector:
    - {name: swim, label: SWIM, style: swim}
    - {name: direct, label: SWIM without suspicion, style: swim-infection, set: {system.suspicion: false}}
    - {name: memberlist, label: memberlist with Lifeguard, style: lifeguard, set: {system.preset: deployed, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: heartbeat, label: all-to-all heartbeat, style: heartbeat, set: {system.protocol: heartbeat}}
    - {name: phi, label: φ accrual, style: phi, set: {system.protocol: heartbeat, system.phi: 8}}
    - {name: ring, label: ring of monitors, style: ring, set: {system.protocol: heartbeat, system.monitors.next: 3}}
    - {name: tree, label: tree of monitors, style: tree, set: {system.protocol: heartbeat, system.monitors.tree: 2}}
    - {name: monitors, label: random monitors, style: monitors, set: {system.protocol: heartbeat, system.monitors.random: 3}}
    - {name: gossip, label: gossiped counters, style: gossip, set: {system.protocol: gossip, system.timeout_mult: 20}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 4, standard: 50, full: 1000}
measure: [sent_mean, first_detection, removal, false_positives]
figures:
  - name: load
    title: Messages that a member sends, by cluster size
    x: members
    y:
      - {label: "heartbeats to all, φ accrual", value: 'mean(where(sent_mean, {detector: [heartbeat, phi]}))', style: heartbeat}
      - {label: "Rapid", value: 'mean(where(sent_mean, {detector: rapid}))', style: rapid}
      - {label: "ring, random monitors", value: 'mean(where(sent_mean, {detector: [ring, monitors]}))', style: monitors}
      - {label: "memberlist with Lifeguard", value: 'mean(where(sent_mean, {detector: memberlist}))', style: lifeguard}
      - {label: "SWIM", value: 'mean(where(sent_mean, {detector: [swim, direct]}))', style: swim}
      - {label: "tree of monitors", value: 'mean(where(sent_mean, {detector: tree}))', style: tree}
      - {label: "gossiped counters", value: 'mean(where(sent_mean, {detector: gossip}))', style: gossip}
    series: []
    x_axis: {label: Cluster size, unit: members, min: 0, max: 70}
    y_axis: {label: Messages sent by a member, unit: per protocol period, scale: log, min: 0.8, max: 100}
  - name: load-of-swim
    title: Messages that a member sends, with SWIM and with heartbeats
    x: members
    y:
      - {label: "all-to-all heartbeats", value: 'mean(where(sent_mean, {detector: heartbeat}))', style: heartbeat}
      - {label: "SWIM", value: 'mean(where(sent_mean, {detector: swim}))', style: swim}
    series: []
    x_axis: {label: Cluster size, unit: members, min: 0, max: 70}
    y_axis: {label: Messages sent by a member, unit: per protocol period, min: 0}
  - name: detection
    title: When a crash is detected first, by cluster size
    x: members
    y:
      - {label: "gossiped counters", value: 'mean(where(first_detection, {detector: gossip}))', style: gossip}
      - {label: "heartbeats to all or to a few monitors", value: 'mean(where(first_detection, {detector: [heartbeat, ring, tree, monitors]}))', style: heartbeat}
      - {label: "Rapid", value: 'mean(where(first_detection, {detector: rapid}))', style: rapid}
      - {label: "SWIM", value: 'mean(where(first_detection, {detector: [swim, direct]}))', style: swim}
      - {label: "memberlist with Lifeguard", value: 'mean(where(first_detection, {detector: memberlist}))', style: lifeguard}
      - {label: "φ accrual", value: 'mean(where(first_detection, {detector: phi}))', style: phi}
    series: []
    x_axis: {label: Cluster size, unit: members, min: 0, max: 70}
    y_axis: {label: First detection, unit: protocol periods, min: 0}
  - name: removal
    title: When all members have removed a crashed member, by cluster size
    x: members
    y:
      - {label: "gossiped counters", value: 'mean(where(removal, {detector: gossip}))', style: gossip}
      - {label: "SWIM", value: 'mean(where(removal, {detector: swim}))', style: swim}
      - {label: "memberlist with Lifeguard", value: 'mean(where(removal, {detector: memberlist}))', style: lifeguard}
      - {label: "Rapid", value: 'mean(where(removal, {detector: rapid}))', style: rapid}
      - {label: "SWIM without suspicion", value: 'mean(where(removal, {detector: direct}))', style: swim-infection}
      - {label: "heartbeats to all or to a few monitors", value: 'mean(where(removal, {detector: [heartbeat, ring, tree, monitors]}))', style: heartbeat}
      - {label: "φ accrual", value: 'mean(where(removal, {detector: phi}))', style: phi}
    series: []
    x_axis: {label: Cluster size, unit: members, min: 0, max: 70}
    y_axis: {label: Removed by all, unit: protocol periods, min: 0}
tables:
  - name: crash
    title: Load and detection time with one crash
    rows: [members, detector]
    columns:
      - {label: Messages sent, value: mean(sent_mean), unit: messages a period, digits: 2}
      - {label: First detection, value: mean(first_detection), unit: periods, digits: 2, interval: true}
      - {label: Removed by all, value: mean(removal), unit: periods, digits: 2, interval: true}
      - {label: False positives, value: mean(false_positives), unit: a trial, digits: 2}
claims:
  - id: heartbeat-load
    statement: With heartbeats, a member of a cluster of 64 sends n − 1 = 63 messages per period
    location: section 1
    known: expected
    expect: "64 - 1"
    measured: 'mean(where(sent_mean, {members: 64, detector: heartbeat}))'
    kind: relative
    tolerance: 1%
    unit: messages
  - id: swim-load
    statement: With SWIM, a member of a cluster of 64 sends as many messages as a member of a cluster of 8
    location: section 1
    known: expected
    expect: 'mean(where(sent_mean, {members: 8, detector: swim}))'
    measured: 'mean(where(sent_mean, {members: 64, detector: swim}))'
    kind: relative
    tolerance: 10%
    unit: messages
    digits: 2
  - id: heartbeat-detection
    statement: With heartbeats, a crash is detected half a period before the timeout of 4.5 periods has passed, on average
    location: derived from the timeout (timeout_mult)
    known: expected
    expect: "4.5 - 0.5"
    measured: 'mean(where(first_detection, {detector: heartbeat}))'
    kind: relative
    tolerance: 3%
    unit: periods
    digits: 2
  - id: swim-removes-later
    statement: SWIM detects a crash sooner than heartbeats do, and removes the crashed member later
    location: our question
    known: expected
    published: sooner, later
    measured: >-
      mean(where(first_detection, {detector: swim})) < mean(where(first_detection, {detector: heartbeat}))
      and mean(where(removal, {detector: swim})) > mean(where(removal, {detector: heartbeat}))
    kind: order

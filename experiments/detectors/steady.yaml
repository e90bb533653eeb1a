id: detectors/steady
version: 1
title: Failure detectors in a cluster that has settled
source: {paper: currey2019, section: why randomized probing}
question: How do failure detectors compare once they have learned the network?
method: |
  The detectors and their settings are those of detectors/compare. Here, 32 members first run for 110 s without faults, which
  fills the window of 100 heartbeats from which φ accrual and Chen's detector learn. Then one member crashes, a rack of seven
  adjacent members crashes, 10% of packets are lost for 100 s, or three members are overloaded for 60 s. An overloaded member
  sends and receives for only 0.1 s between stalls of 2, 5, or 8 s. Seven is the most crashes that our model of Rapid survives.

  The rack is always members 12 to 18, where the tree is unusually fast. detectors/rack-positions averages over all positions.

  φ accrual learned on a network without loss, so its count under loss includes the mistakes that it makes while it adapts.
  Its paper's window of 1,000 heartbeats would adapt more slowly.

  We chose the stall lengths and the claims after a pilot with four other seeds.
worlds: [simulation]
system: {protocol: swim, members: 32, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [110s, 111s]}, crash: {members: 1}}]
run: {warmup: 110s, duration: 190s}
sweep:
  situation:
    - {name: crash, label: a crash, set: {run.duration: 170s}}
    - {name: rack, label: a rack dies, set: {run.duration: 150s, faults.0.crash: {ids: [12, 13, 14, 15, 16, 17, 18]}}}
    - {name: loss, label: 10% loss, set: {run.duration: 210s, faults.0: {at: 110s, rule: {lose: 10%}}}}
    - {name: stall2, label: stalls of 2 s, set: {faults.0: {at: 110s, slow: {members: 3, blocked: 2s, normal: 100ms, for: 60s}}}}
    - {name: stall5, label: stalls of 5 s, set: {faults.0: {at: 110s, slow: {members: 3, blocked: 5s, normal: 100ms, for: 60s}}}}
    - {name: stall8, label: stalls of 8 s, set: {faults.0: {at: 110s, slow: {members: 3, blocked: 8s, normal: 100ms, for: 60s}}}}
  detector:
    - {name: swim, label: SWIM, style: swim}
    - {name: direct, label: SWIM without suspicion, style: swim-infection, set: {system.suspicion: false}}
    - {name: memberlist, label: memberlist with Lifeguard, style: lifeguard, set: {system.preset: lan}}
    - {name: heartbeat, label: heartbeats to all, style: heartbeat, set: {system.protocol: heartbeat}}
    - {name: phi, label: φ accrual, style: phi, set: {system.protocol: heartbeat, system.phi: 8}}
    - {name: chen, label: Chen's estimate, style: chen, set: {system.protocol: heartbeat, system.margin: 3500ms}}
    - {name: ring, label: ring of monitors, style: ring, set: {system.protocol: heartbeat, system.monitors.next: 3}}
    - {name: tree, label: tree of monitors, style: tree, set: {system.protocol: heartbeat, system.monitors.tree: 2}}
    - {name: monitors, label: random monitors, style: monitors, set: {system.protocol: heartbeat, system.monitors.random: 3}}
    - {name: gossip, label: gossiped counters, style: gossip, set: {system.protocol: gossip, system.timeout_mult: 15}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 2, standard: 20, full: 200}
measure: [sent_mean, first_detection, first_verdict_s, undetected, false_positives, group_size_end]
tables:
  - name: crashes
    title: Load and detection time in a cluster that has settled
    caption: >-
      The cluster has 32 members. A crash is noticed when a probe fails or a heartbeat is overdue. The times for the rack are
      means over members 12 to 18, a position that favors the tree, so cite detectors/rack-positions for those.
    rows: [detector]
    columns:
      - {label: Sent, value: 'mean(where(sent_mean, {situation: crash}))', unit: per member per second, digits: 1}
      - {label: One crash declared, value: 'mean(where(first_verdict_s, {situation: crash}))', unit: s, digits: 1, interval: true}
      - {label: Rack noticed, value: 'mean(where(first_detection, {situation: rack}))', unit: periods, digits: 1, interval: true}
      - {label: Rack declared, value: 'mean(where(first_verdict_s, {situation: rack}))', unit: s, digits: 1, interval: true}
      - {label: Rack crashes missed, value: 'mean(where(undetected, {situation: rack}))', unit: of 7, digits: 2}
  - name: mistakes
    title: False positives in a cluster that has settled
    caption: >-
      Each member that declares a healthy member dead counts as one false positive. A cluster that collapses stops counting, so
      the last column gives the mean length of a membership list at the end. For what Lifeguard itself changes, cite detectors/designs,
      because these rows also differ in their timeouts and message sizes.
    rows: [detector]
    columns:
      - {label: 2 s stalls, value: 'mean(where(false_positives, {situation: stall2}))', unit: per trial, digits: 1, interval: true}
      - {label: 5 s stalls, value: 'mean(where(false_positives, {situation: stall5}))', unit: per trial, digits: 1, interval: true}
      - {label: 8 s stalls, value: 'mean(where(false_positives, {situation: stall8}))', unit: per trial, digits: 1, interval: true}
      - {label: 10% loss, value: 'mean(where(false_positives, {situation: loss}))', unit: per trial, digits: 1, interval: true}
      - {label: Left after the loss, value: 'mean(where(group_size_end, {situation: loss}))', unit: of 32, digits: 1}
values:
  - {id: sent, value: 'mean(by(where(sent_mean, {situation: crash}), "detector"))', unit: messages/s}
  - {id: first-verdict, value: 'mean(by(where(first_verdict_s, {situation: crash}), "detector"))', unit: s}
  - {id: stalls-2, value: 'mean(by(where(false_positives, {situation: stall2}), "detector"))', unit: per trial}
  - {id: stalls-5, value: 'mean(by(where(false_positives, {situation: stall5}), "detector"))', unit: per trial}
  - {id: stalls-8, value: 'mean(by(where(false_positives, {situation: stall8}), "detector"))', unit: per trial}
  - {id: lossy, value: 'mean(by(where(false_positives, {situation: loss}), "detector"))', unit: per trial}
  - {id: left, value: 'mean(by(where(group_size_end, {situation: loss}), "detector"))', unit: members}
  - {id: rack-noticed, value: 'mean(by(where(first_detection, {situation: rack}), "detector"))', unit: periods}
  - {id: rack-declared, value: 'mean(by(where(first_verdict_s, {situation: rack}), "detector"))', unit: s}
claims:
  - id: overloaded-monitors
    statement: With stalls of 8 s, a ring and a tree each have at least 100 more false positives per trial than SWIM
    location: our question
    known: expected
    expect: "100"
    measured: >-
      min(mean(by(where(false_positives, {situation: stall8, detector: [ring, tree]}), "detector")))
      - mean(where(false_positives, {situation: stall8, detector: swim}))
    kind: at_least
    unit: false positives
  - id: rack-found
    statement: A ring and a tree notice every crash in a rack
    location: our question
    known: expected
    published: none missed
    measured: 'max(where(undetected, {situation: rack, detector: [ring, tree]})) == 0'
    kind: order
  - id: rack-later
    statement: A ring and a tree notice a rack's crashes later than SWIM
    location: our question
    known: expected
    published: later
    measured: >-
      min(mean(by(where(first_detection, {situation: rack, detector: [ring, tree]}), "detector")))
      > mean(where(first_detection, {situation: rack, detector: swim}))
    kind: order
controls:
  - name: long-timeout
    change: the monitors' timeout is longer than a stall
    set: {system.timeout_mult: 10}
    where: {detector: [ring, tree]}
    sweep: {situation: [stall8], detector: [swim, ring, tree]}
    trials: 20
    fails: [overloaded-monitors]

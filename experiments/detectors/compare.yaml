id: detectors/compare
version: 1
title: Failure detectors in four scenarios
source: {paper: currey2019, section: why randomized probing}
question: Which detector best combines fast detection, few false positives, and low traffic?
method: |
  We test 32 members in four scenarios: one crash, one crash with 10% packet loss, three members that can hardly send or receive
  for 60 s, and a power failure in a rack of four. Members of a rack are adjacent in the ring and the tree.

  Every detector has a 1 s period. The timeout is 4.5 s for heartbeats and 15 s for gossiped counters. φ accrual uses a
  threshold of 8. Chen's detector waits 3.5 s past the expected arrival, which matches the fixed timeout. In the ring, each
  member is monitored by the next three. In the tree, it is monitored by its parent and up to two children. Every member has the
  full membership list, and repairs the ring or tree when it learns of a crash.

  SWIM uses its paper's settings, and memberlist uses its LAN defaults with Lifeguard. Rapid requires nine of ten observers to
  agree, as in its paper. Each observer tries up to four times per second, to model TCP retransmission.
worlds: [simulation]
system: {protocol: swim, members: 32, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [30s, 31s]}, crash: {members: 1}}]
run: {warmup: 10s, duration: 110s}
sweep:
  situation:
    - {name: crash, label: a crash, set: {run.duration: 70s}}
    - {name: loss, label: 10 % loss, set: {network.loss: 10%}}
    - {name: overload, label: three members overloaded, set: {faults.0: {at: 30s, slow: {members: 3, blocked: 8s, normal: 100ms, for: 60s}}}}
    - {name: rack, label: a rack dies, set: {run.duration: 70s, faults.0.crash: {ids: [4, 5, 6, 7]}}}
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
trials: {smoke: 3, standard: 20, full: 200}
measure: [sent_mean, first_verdict_s, removal, false_positives, false_positives_at_healthy, undetected, standing_end]
tables:
  - name: compare
    title: Failure detectors in a cluster where some members crash
    caption: The cluster has 32 members. Cite detectors/steady instead, in which the detectors have had time to settle.
    rows: [detector]
    columns:
      - {label: Sent, value: 'mean(where(sent_mean, {situation: crash}))', unit: a member and second, digits: 1, interval: true}
      - {label: First declared dead, value: 'mean(where(first_verdict_s, {situation: crash}))', unit: s, digits: 1, interval: true}
      - {label: Removed by all, value: 'mean(where(removal, {situation: crash}))', unit: periods, digits: 1, interval: true}
      - {label: Rack crashes missed, value: 'mean(where(undetected, {situation: rack}))', unit: of 4, digits: 1, interval: true}
  - name: mistakes
    title: Healthy members declared dead
    caption: >-
      Cite detectors/steady instead for false positives, because φ accrual is still learning here, and all stalls have one length.
      The cluster has 32 members. Each member that declares a healthy member dead counts as one false positive. The optimum is the
      fewest messages that any detector needs for the same speed and accuracy at 10% loss (Gupta, Chandra, and Goldszmidt, PODC
      2001). If no trial has a mistake, we assume one, which overstates the distance from the optimum. φ accrual has no ratio,
      because it is wrong about every member at some point.
    rows: [detector]
    columns:
      - {label: Three members overloaded, value: 'mean(where(false_positives, {situation: overload}))', unit: a trial, digits: 1, interval: true}
      - {label: 10% packet loss, value: 'mean(where(false_positives, {situation: loss}))', unit: a trial, digits: 1, interval: true}
      - label: Load at this loss
        unit: times the optimum
        value: >-
          mean(where(sent_mean, {situation: loss})) / optimal_load(
          1 - (min(mean(where(standing_end, {situation: loss})), 31 - 1 / trials(where(standing_end, {situation: loss}))) / 31)
          ** (mean(where(first_verdict_s, {situation: loss})) / 110), 0.1, mean(where(first_verdict_s, {situation: loss})))
        digits: 0
        interval: true
values:
  - {id: sent, value: 'mean(by(where(sent_mean, {situation: crash}), "detector"))', unit: messages/s}
  - {id: first-verdict, value: 'mean(by(where(first_verdict_s, {situation: crash}), "detector"))', unit: s}
  - {id: overloaded, value: 'mean(by(where(false_positives, {situation: overload}), "detector"))', unit: a trial}
  - {id: lossy, value: 'mean(by(where(false_positives, {situation: loss}), "detector"))', unit: a trial}
  - {id: load-swim, value: 'mean(where(sent_mean, {situation: loss, detector: swim})) / optimal_load(1 - (mean(where(standing_end, {situation: loss, detector: swim})) / 31) ** (mean(where(first_verdict_s, {situation: loss, detector: swim})) / 110), 0.1, mean(where(first_verdict_s, {situation: loss, detector: swim})))', unit: times the optimum}
  - {id: load-heartbeat, value: 'mean(where(sent_mean, {situation: loss, detector: heartbeat})) / optimal_load(1 - (mean(where(standing_end, {situation: loss, detector: heartbeat})) / 31) ** (mean(where(first_verdict_s, {situation: loss, detector: heartbeat})) / 110), 0.1, mean(where(first_verdict_s, {situation: loss, detector: heartbeat})))', unit: times the optimum}
claims:
  - id: heartbeats-square
    statement: With heartbeats to all, each member sends n − 1 messages per period, so that all together send about n²
    location: transcript, on heartbeats
    known: expected
    expect: "32 - 1"
    measured: 'mean(where(sent_mean, {situation: crash, detector: heartbeat}))'
    kind: relative
    tolerance: 5%
    unit: messages
  - id: rack-hides
    statement: If a whole rack dies, its neighbors on a ring or in a tree cannot report it, and randomly chosen members can
    location: transcript, on fixed monitors, rings and trees
    known: derived
    published: some of the dead stay unnoticed, none
    measured: >-
      mean(where(undetected, {situation: rack, detector: ring})) > 0
      and mean(where(undetected, {situation: rack, detector: tree})) > 0
      and max(where(undetected, {situation: rack, detector: swim})) == 0
    kind: order
    finding: Once the ring or tree is repaired, the next monitors take over and notice the remaining crashes.
  - id: overloaded-observers
    statement: Three overloaded members cause more false positives with heartbeats than with SWIM
    location: our question
    known: expected
    published: more
    measured: >-
      mean(where(false_positives, {situation: overload, detector: heartbeat})) >
      mean(where(false_positives, {situation: overload, detector: swim}))
    kind: order

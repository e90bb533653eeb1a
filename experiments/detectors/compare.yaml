id: detectors/compare
version: 1
title: Failure detectors in four situations
source: {paper: currey2019, section: why randomized probing}
question: Which detector finds crashes soon, accuses few healthy members, and costs little?
method: |
  A group of 32 members meets four situations:

  - one member crashes;
  - one member crashes, and 10 % of all packets are lost;
  - three members are overloaded: for 60 s they can neither send nor read, except for short moments;
  - a rack of four members loses power. They are neighbours on the ring and in the tree.

  All detectors do their work once a second. Heartbeats may be missing for 4.5 s, gossiped counters may stand still for 15 s.
  φ accrual has the threshold 8. Chen's detector waits until 3.5 s after the expected arrival, as long as fixed timeouts do. On a ring,
  the next three watch a member; in a tree, its parent and at most two children. All know the whole list, and so close the ring
  or the tree themselves once they know of a death. SWIM has the paper's constants; memberlist has its constants for a LAN, with Lifeguard.
  Rapid has its paper's constants, too: nine of ten observers must agree. Each asks up to four times a second, because Rapid
  probes over TCP, which repeats what is lost.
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
    title: Failure detectors in a group of 32 where some members crash
    rows: [detector]
    columns:
      - {label: Sent, value: 'mean(where(sent_mean, {situation: crash}))', unit: a member and second, digits: 1, interval: true}
      - {label: First verdict, value: 'mean(where(first_verdict_s, {situation: crash}))', unit: s, digits: 1, interval: true}
      - {label: Removed by all, value: 'mean(where(removal, {situation: crash}))', unit: periods, digits: 1, interval: true}
      - {label: Dead of a rack never noticed, value: 'mean(where(undetected, {situation: rack}))', unit: of 4, digits: 1, interval: true}
  - name: mistakes
    title: Healthy members declared faulty in a group of 32
    caption: >-
      False positives count each member that declares a healthy one faulty. The optimum is the fewest messages with which any detector
      could be as fast and make as few mistakes at 10 % loss (Gupta, Chandra and Goldszmidt, PODC 2001). Where no trial has a mistake,
      one is counted, so that the detector is nearer to the optimum than it seems. φ accrual is wrong about every member at some
      time, which leaves nothing to compare.
    rows: [detector]
    columns:
      - {label: Three members overloaded, value: 'mean(where(false_positives, {situation: overload}))', unit: a trial, digits: 1, interval: true}
      - {label: 10 % packet loss, value: 'mean(where(false_positives, {situation: loss}))', unit: a trial, digits: 1, interval: true}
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
    statement: With heartbeats to all, each member sends n − 1 messages a period, so that all together send about n²
    location: transcript, on heartbeats
    known: expected
    expect: "32 - 1"
    measured: 'mean(where(sent_mean, {situation: crash, detector: heartbeat}))'
    kind: relative
    tolerance: 5%
    unit: messages
  - id: rack-hides
    statement: If a whole rack dies, its neighbours on a ring or in a tree cannot report it, and randomly chosen members can
    location: transcript, on fixed monitors, rings and trees
    known: derived
    published: some of the dead stay unnoticed, none
    measured: >-
      mean(where(undetected, {situation: rack, detector: ring})) > 0
      and mean(where(undetected, {situation: rack, detector: tree})) > 0
      and max(where(undetected, {situation: rack, detector: swim})) == 0
    kind: order
  - id: overloaded-observers
    statement: With heartbeats, three overloaded members accuse more healthy ones than with SWIM
    location: our question
    known: expected
    published: more
    measured: >-
      mean(where(false_positives, {situation: overload, detector: heartbeat})) >
      mean(where(false_positives, {situation: overload, detector: swim}))
    kind: order

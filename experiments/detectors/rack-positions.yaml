id: detectors/rack-positions
version: 1
title: A failed rack in every position
source: {paper: currey2019, section: why randomized probing}
question: How soon are a rack's crashes noticed and declared, wherever the rack is in a ring or a tree of monitors?
method: |
  Seven adjacent members of 32 crash together, in each of the 26 positions that such a rack can have. Each position has its own
  seeds. The detectors and their settings are those of detectors/steady, which also counts their false positives. In the ring
  and the tree, other members take over from monitors that have crashed. Nobody takes over from the three random monitors.
  We added that takeover after seeing that the ring and the tree missed crashes without it.

  We chose this design and its claims after seeing that the tree is unusually fast in the one position of detectors/steady.
worlds: [simulation]
system: {protocol: swim, members: 32, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [10s, 11s]}, crash: {ids: [0, 1, 2, 3, 4, 5, 6]}}]
run: {warmup: 10s, duration: 60s, stop_when: removed, seed_by_faults: true}
sweep:
  rack:
    - {name: from0, label: 0 to 6, set: {faults.0.crash.ids: [0, 1, 2, 3, 4, 5, 6]}}
    - {name: from1, label: 1 to 7, set: {faults.0.crash.ids: [1, 2, 3, 4, 5, 6, 7]}}
    - {name: from2, label: 2 to 8, set: {faults.0.crash.ids: [2, 3, 4, 5, 6, 7, 8]}}
    - {name: from3, label: 3 to 9, set: {faults.0.crash.ids: [3, 4, 5, 6, 7, 8, 9]}}
    - {name: from4, label: 4 to 10, set: {faults.0.crash.ids: [4, 5, 6, 7, 8, 9, 10]}}
    - {name: from5, label: 5 to 11, set: {faults.0.crash.ids: [5, 6, 7, 8, 9, 10, 11]}}
    - {name: from6, label: 6 to 12, set: {faults.0.crash.ids: [6, 7, 8, 9, 10, 11, 12]}}
    - {name: from7, label: 7 to 13, set: {faults.0.crash.ids: [7, 8, 9, 10, 11, 12, 13]}}
    - {name: from8, label: 8 to 14, set: {faults.0.crash.ids: [8, 9, 10, 11, 12, 13, 14]}}
    - {name: from9, label: 9 to 15, set: {faults.0.crash.ids: [9, 10, 11, 12, 13, 14, 15]}}
    - {name: from10, label: 10 to 16, set: {faults.0.crash.ids: [10, 11, 12, 13, 14, 15, 16]}}
    - {name: from11, label: 11 to 17, set: {faults.0.crash.ids: [11, 12, 13, 14, 15, 16, 17]}}
    - {name: from12, label: 12 to 18, set: {faults.0.crash.ids: [12, 13, 14, 15, 16, 17, 18]}}
    - {name: from13, label: 13 to 19, set: {faults.0.crash.ids: [13, 14, 15, 16, 17, 18, 19]}}
    - {name: from14, label: 14 to 20, set: {faults.0.crash.ids: [14, 15, 16, 17, 18, 19, 20]}}
    - {name: from15, label: 15 to 21, set: {faults.0.crash.ids: [15, 16, 17, 18, 19, 20, 21]}}
    - {name: from16, label: 16 to 22, set: {faults.0.crash.ids: [16, 17, 18, 19, 20, 21, 22]}}
    - {name: from17, label: 17 to 23, set: {faults.0.crash.ids: [17, 18, 19, 20, 21, 22, 23]}}
    - {name: from18, label: 18 to 24, set: {faults.0.crash.ids: [18, 19, 20, 21, 22, 23, 24]}}
    - {name: from19, label: 19 to 25, set: {faults.0.crash.ids: [19, 20, 21, 22, 23, 24, 25]}}
    - {name: from20, label: 20 to 26, set: {faults.0.crash.ids: [20, 21, 22, 23, 24, 25, 26]}}
    - {name: from21, label: 21 to 27, set: {faults.0.crash.ids: [21, 22, 23, 24, 25, 26, 27]}}
    - {name: from22, label: 22 to 28, set: {faults.0.crash.ids: [22, 23, 24, 25, 26, 27, 28]}}
    - {name: from23, label: 23 to 29, set: {faults.0.crash.ids: [23, 24, 25, 26, 27, 28, 29]}}
    - {name: from24, label: 24 to 30, set: {faults.0.crash.ids: [24, 25, 26, 27, 28, 29, 30]}}
    - {name: from25, label: 25 to 31, set: {faults.0.crash.ids: [25, 26, 27, 28, 29, 30, 31]}}
  detector:
    - {name: swim, label: SWIM, style: swim}
    - {name: memberlist, label: memberlist with Lifeguard, style: lifeguard, set: {system.preset: lan}}
    - {name: ring, label: ring of monitors, style: ring, set: {system.protocol: heartbeat, system.monitors.next: 3}}
    - {name: tree, label: tree of monitors, style: tree, set: {system.protocol: heartbeat, system.monitors.tree: 2}}
    - {name: monitors, label: random monitors, style: monitors, set: {system.protocol: heartbeat, system.monitors.random: 3}}
trials: {smoke: 1, standard: 10, full: 100}
profiles:
  smoke: {sweep: {rack: [from0, from12, from25]}}
measure: [first_detection_s, first_verdict_s, undetected]
tables:
  - name: rack-positions
    title: Crashes in a rack, over all of its positions
    caption: >-
      Seven adjacent members of 32 crash. A crash is noticed when a probe fails or a heartbeat is overdue. The times are means
      over the crashes that were noticed.
    rows: [detector]
    columns:
      - {label: Noticed, value: mean(first_detection_s), unit: s, digits: 1, interval: true}
      - {label: Declared dead, value: mean(first_verdict_s), unit: s, digits: 1, interval: true}
      - {label: In the fastest position, value: 'min(mean(by(first_verdict_s, "rack")))', unit: s, digits: 1}
      - {label: In the slowest position, value: 'max(mean(by(first_verdict_s, "rack")))', unit: s, digits: 1}
      - {label: Missed, value: sum(undetected), unit: crashes, digits: 0}
values: # lists are in the order of the detectors
  - {id: noticed, value: 'mean(by(where(first_detection_s, {detector: [swim, memberlist, ring, tree]}), "detector"))', unit: s}
  - {id: declared, value: 'mean(by(where(first_verdict_s, {detector: [swim, memberlist, ring, tree]}), "detector"))', unit: s}
  - {id: tree-fastest, value: 'min(mean(by(where(first_verdict_s, {detector: tree}), "rack")))', unit: s}
  - {id: tree-slowest, value: 'max(mean(by(where(first_verdict_s, {detector: tree}), "rack")))', unit: s}
  - {id: missed, value: 'sum(by(undetected, "detector"))', unit: crashes, digits: 0}
  - {id: crashes, value: '7 * count(where(undetected, {detector: swim}))', unit: crashes per detector, digits: 0}
claims:
  - id: fixed-miss
    statement: Three fixed monitors that nobody replaces miss some of a rack's crashes, and SWIM misses none
    location: transcript, on fixed monitors
    published: a much greater chance of a miss
    known: read
    measured: 'sum(where(undetected, {detector: monitors})) > 0 and max(where(undetected, {detector: swim})) == 0'
    kind: order
  - id: repaired-miss
    statement: A ring or a tree in which other monitors take over misses at least 0.1% of a rack's crashes
    location: transcript, on fixed monitors
    published: a much greater chance of a miss
    known: read
    measured: '100 * mean(where(undetected, {detector: [ring, tree]})) / 7'
    kind: at_least
    expect: 0.1
    unit: "%"
    finding: The talk doesn't mention takeover, which we added to the ring and the tree after they had missed crashes.
  - id: noticed-later
    statement: On average, a ring and a tree notice a rack's crashes later than SWIM, with or without Lifeguard
    location: our question
    published: later
    known: expected
    measured: >-
      min(mean(by(where(first_detection_s, {detector: [ring, tree]}), "detector")))
      > max(mean(by(where(first_detection_s, {detector: [swim, memberlist]}), "detector")))
    kind: order
  - id: declared-sooner
    statement: On average, a ring and a tree declare a rack's members dead sooner than the SWIM of 2002
    location: our question
    published: sooner
    known: expected
    measured: >-
      max(mean(by(where(first_verdict_s, {detector: [ring, tree]}), "detector")))
      < mean(where(first_verdict_s, {detector: swim}))
    kind: order
  - id: like-lifeguard
    statement: On average, a ring and a tree declare a rack's members dead within 15% of Lifeguard's time
    location: our question
    published: 1
    known: expected
    measured: >-
      mean(by(where(first_verdict_s, {detector: [ring, tree]}), "detector"))
      / mean(where(first_verdict_s, {detector: memberlist}))
    kind: range
    tolerance: [0.85, 1.15]
controls:
  - name: seven-monitors
    change: each member has seven monitors, so that one is always outside its rack
    set: {system.monitors.random: 7}
    where: {detector: monitors}
    sweep: {detector: [swim, monitors]}
    trials: 10
    fails: [fixed-miss]
scorecard:
  - item: Fixed monitors
    shows: Fixed monitors that nobody replaces miss some crashes when a rack fails
    effect: [fixed-miss]
    also_on: [{data: a ring or a tree in which other monitors take over, claim: repaired-miss}]
    setup: changed
    note: Under 1% of the crashes are missed, because random monitors rarely share a rack. We didn't test churn or partitions.

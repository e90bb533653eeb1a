id: lifeguard2018/handling
version: 3
title: What if reading a message takes time
source: {paper: lifeguard2018, table: "IV, figure 2"}
question: Reading a message takes time, so a slow member cannot read all that waits in a short pause. Is this why the published false positives grow more slowly than ours?
method: |
  As lifeguard2018/interval, except that a slow member takes a time to handle each message, one after the other, while its timers go on. Time to send is not counted. The grid is every second pause, the blocks
  of 2, 8 and 33 s (shorter ones cause no false positive), and of C the two between which the published growth is judged, 4 and 32; full adds 16 and more times. What is asked at each
  time are the published values, with the tolerances that version 2 had from before any of its runs. That one of them reproduces at some time is a claim, the easier the more times there are; the
  last claim asks for all of them at one time, and decides. The paper does not say what a message took its agents; eight of them shared a processor of 2.4 GHz and wrote debug logs. One seed; the four
  claims whose verdicts differed among five seeds say how much they scatter. Members that are not slow read at once. A time of none differs in one thing more: a backlog is read before the suspicions that it confirms end.
worlds: [simulation]
system:
  protocol: swim
  preset: deployed
  await_fallback: false
  count_dead: false
  largest_first: false
  members: 128
  suspicion_mult: 5
  keep_pace: false
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 107, payload_bytes: 130}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 1, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true}}]
run: {warmup: 15s}
sweep:
  reading:
    - {name: none, label: none}
    - {name: us20, label: 0.02 ms, set: {faults.0.slow.per_message: 20us}}
    - {name: us50, label: 0.05 ms, set: {faults.0.slow.per_message: 50us}}
    - {name: us100, label: 0.1 ms, set: {faults.0.slow.per_message: 100us}}
    - {name: us500, label: 0.5 ms, set: {faults.0.slow.per_message: 500us}}
  faults.0.slow.members: [4, 16, 32]
  faults.0.slow.blocked: [2048ms, 8192ms, 32768ms]
  faults.0.slow.normal: [1ms, 16ms, 256ms, 4096ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lha_suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 1, full: 1}
profiles:
  smoke: {sweep: {reading: [none, us100], faults.0.slow.members: [4, 32], faults.0.slow.blocked: [2048ms], faults.0.slow.normal: [16ms]}}
  standard: {sweep: {reading: [none, us100], faults.0.slow.members: [4, 32]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
figures:
  - name: handling
    title: False positives by the time that reading a message takes
    caption: A trial's mean over D and I, with 4 or with 32 slow members. Published values are in the table.
    x: reading
    y: false_positives
    series: [config]
    facet: members
    statistic: mean
    x_axis: {label: Time to read a message}
    y_axis: {label: False positives, unit: per trial, min: 0}
    levels: {members: "{} slow members"}
  - name: handling-healthy
    title: False positives at healthy members by the time that reading a message takes
    caption: A trial's mean over C, D and I.
    x: reading
    y: false_positives_at_healthy
    series: [config]
    statistic: mean
    x_axis: {label: Time to read a message}
    y_axis: {label: False positives at healthy members, unit: per trial, min: 0}
tables:
  - name: handling
    title: What is published, by the time that a slow member takes to handle a message
    rows: [reading]
    columns:
      - {label: "SWIM, 4 slow", unit: per trial, value: 'mean(where(false_positives, {config: swim, members: 4}))', digits: 1}
      - {label: "SWIM, 32 slow", unit: per trial, value: 'mean(where(false_positives, {config: swim, members: 32}))', digits: 1}
      - {label: "Growth", unit: "times", value: 'sum(where(false_positives, {config: swim, members: 32})) / sum(where(false_positives, {config: swim, members: 4}))', digits: 1}
      - {label: "LHA-Probe", unit: "% of SWIM", value: '100 * sum(where(false_positives, {config: lha_probe})) / sum(where(false_positives, {config: swim}))', digits: 1}
      - {label: "LHA-Suspicion", unit: "% of SWIM", value: '100 * sum(where(false_positives, {config: lha_suspicion})) / sum(where(false_positives, {config: swim}))', digits: 2}
      - {label: "Buddy", unit: "% of SWIM", value: '100 * sum(where(false_positives, {config: buddy})) / sum(where(false_positives, {config: swim}))', digits: 1}
      - {label: "Lifeguard", unit: "% of SWIM", value: '100 * sum(where(false_positives, {config: lifeguard})) / sum(where(false_positives, {config: swim}))', digits: 2}
      - {label: "FP−", unit: "% of FP", value: '100 * sum(where(false_positives_at_healthy, {config: swim})) / sum(where(false_positives, {config: swim}))', digits: 2}
      - {label: "FP−, LHA-Probe", unit: "% of SWIM", value: '100 * sum(where(false_positives_at_healthy, {config: lha_probe})) / sum(where(false_positives_at_healthy, {config: swim}))', digits: 1}
      - {label: "FP−, LHA-Suspicion", unit: "% of SWIM", value: '100 * sum(where(false_positives_at_healthy, {config: lha_suspicion})) / sum(where(false_positives_at_healthy, {config: swim}))', digits: 1}
      - {label: "FP−, Buddy", unit: "% of SWIM", value: '100 * sum(where(false_positives_at_healthy, {config: buddy})) / sum(where(false_positives_at_healthy, {config: swim}))', digits: 1}
      - {label: "FP−, Lifeguard", unit: "% of SWIM", value: '100 * sum(where(false_positives_at_healthy, {config: lifeguard})) / sum(where(false_positives_at_healthy, {config: swim}))', digits: 2}
      - {label: Within tolerance, unit: of 10, value: 'within(sum(where(false_positives, {config: swim, members: 32})) / sum(where(false_positives, {config: swim, members: 4})), 8, 25) + within(100 * sum(where(false_positives, {config: lha_probe})) / sum(where(false_positives, {config: swim})), 52.72, 82.72) + within(100 * sum(where(false_positives, {config: lha_suspicion})) / sum(where(false_positives, {config: swim})), 1.5, 6) + within(100 * sum(where(false_positives, {config: buddy})) / sum(where(false_positives, {config: swim})), 86.08, 102.08) + within(100 * sum(where(false_positives, {config: lifeguard})) / sum(where(false_positives, {config: swim})), 0.75, 3) + within(100 * sum(where(false_positives_at_healthy, {config: swim})) / sum(where(false_positives, {config: swim})), 0.1, 2) + within(100 * sum(where(false_positives_at_healthy, {config: lha_probe})) / sum(where(false_positives_at_healthy, {config: swim})), 20.88, 44.88) + within(100 * sum(where(false_positives_at_healthy, {config: lha_suspicion})) / sum(where(false_positives_at_healthy, {config: swim})), 3, 12) + within(100 * sum(where(false_positives_at_healthy, {config: buddy})) / sum(where(false_positives_at_healthy, {config: swim})), 29.57, 59.57) + within(100 * sum(where(false_positives_at_healthy, {config: lifeguard})) / sum(where(false_positives_at_healthy, {config: swim})), 0.5, 4)', digits: 0}
    notes:
      - "Published: Growth 13.9 times; LHA-Probe 67.72 % of SWIM; LHA-Suspicion 3 % of SWIM; Buddy 94.08 % of SWIM; Lifeguard 1.53 % of SWIM; FP− 0.39 % of FP; FP−, LHA-Probe 32.88 % of SWIM; FP−, LHA-Suspicion 6.71 % of SWIM; FP−, Buddy 44.57 % of SWIM; FP−, Lifeguard 1.89 % of SWIM. SWIM's false positives a run are 12.3 with 4 slow members and 171 with 32. Growth is digitised from figure 2, the others are read in table IV."
  - name: handling-counts
    title: False positives by the time that a slow member takes to handle a message, sums over the grid
    rows: [reading, config]
    columns:
      - {label: "FP, 4 slow", value: 'sum(where(false_positives, {members: 4}))', digits: 0}
      - {label: "FP, 32 slow", value: 'sum(where(false_positives, {members: 32}))', digits: 0}
      - {label: "FP, D = 2 s", value: 'sum(where(false_positives, {blocked: 2048ms}))', digits: 0}
      - {label: "FP, D = 8 s", value: 'sum(where(false_positives, {blocked: 8192ms}))', digits: 0}
      - {label: "FP, D = 33 s", value: 'sum(where(false_positives, {blocked: 32768ms}))', digits: 0}
      - {label: "FP−, 4 slow", value: 'sum(where(false_positives_at_healthy, {members: 4}))', digits: 0}
      - {label: "FP−, 32 slow", value: 'sum(where(false_positives_at_healthy, {members: 32}))', digits: 0}
      - {label: "FP−, D = 2 s", value: 'sum(where(false_positives_at_healthy, {blocked: 2048ms}))', digits: 0}
claims:
  - id: growth-falls
    statement: With 100 µs a message, SWIM's false positives grow less than half as much from 4 to 32 slow members as with none, towards the 13.9 published
    location: extends figure 2
    published: 50
    known: expected
    measured: '100 * (sum(where(false_positives, {config: swim, reading: us100, members: 32})) / max(1, sum(where(false_positives, {config: swim, reading: us100, members: 4})))) / (sum(where(false_positives, {config: swim, reading: none, members: 32})) / max(1, sum(where(false_positives, {config: swim, reading: none, members: 4}))))'
    kind: at_most
    unit: "% of the growth without"
  - id: lifeguard-holds
    statement: Lifeguard prevents at least 90 % of SWIM's false positives, however long a message takes
    location: extends table IV
    published: 10
    known: expected
    measured: 'max(100 * sum(by(where(false_positives, {config: lifeguard}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")))'
    kind: at_most
    unit: "% of SWIM"
  - id: growth
    statement: With some time to read a message, SWIM's false positives with 32 slow members are 8 to 25 times those with 4 (published 13.9)
    location: figure 2
    published: 1
    known: expected
    measured: 'sum(within(sum(by(where(false_positives, {config: swim, members: 32}), "reading")) / sum(by(where(false_positives, {config: swim, members: 4}), "reading")), 8, 25))'
    kind: at_least
    unit: of the times
  - id: fp-lha-probe
    statement: With some time to read a message, LHA-Probe alone leaves 67.72 ± 15 % of SWIM's false positives
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: lha_probe}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 52.72, 82.72))'
    kind: at_least
    unit: of the times
  - id: fp-lha-suspicion
    statement: With some time to read a message, LHA-Suspicion alone leaves 1.5 to 6 % (published 3.00)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: lha_suspicion}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 1.5, 6))'
    kind: at_least
    unit: of the times
  - id: fp-buddy
    scatter: 100%
    statement: With some time to read a message, the Buddy System alone leaves 94.08 ± 8 %
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: buddy}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 86.08, 102.08))'
    kind: at_least
    unit: of the times
    finding: >-
      SWIM and the Buddy System are level here. A suspect need not hear of the suspicion sooner; the slow member cannot read its refutation.
  - id: fp-lifeguard
    statement: With some time to read a message, Lifeguard leaves 0.75 to 3 % (published 1.53)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: lifeguard}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 0.75, 3))'
    kind: at_least
    unit: of the times
  - id: fpm-share
    statement: With some time to read a message, 0.1 to 2 % of SWIM's false positives are raised at healthy members (published 0.39)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: swim}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 0.1, 2))'
    kind: at_least
    unit: of the times
  - id: fpm-lha-probe
    scatter: 45%
    statement: With some time to read a message, LHA-Probe alone leaves 32.88 ± 12 % of SWIM's false positives at healthy members
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: lha_probe}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 20.88, 44.88))'
    kind: at_least
    unit: of the times
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm-lha-suspicion
    scatter: 84%
    statement: With some time to read a message, LHA-Suspicion alone leaves 3 to 12 % at healthy members (published 6.71)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: lha_suspicion}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 3, 12))'
    kind: at_least
    unit: of the times
  - id: fpm-buddy
    scatter: 45%
    statement: With some time to read a message, the Buddy System alone leaves 44.57 ± 15 % at healthy members
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: buddy}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 29.57, 59.57))'
    kind: at_least
    unit: of the times
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm-lifeguard
    statement: With some time to read a message, Lifeguard leaves 0.5 to 4 % at healthy members (published 1.89)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: lifeguard}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 0.5, 4))'
    kind: at_least
    unit: of the times
  - id: total
    statement: With some time to read a message, SWIM has half to twice the published false positives a trial, with 4 slow members (12.3) and with 32 (171)
    location: figure 2
    published: 1
    known: expected
    measured: 'sum(within(mean(by(where(false_positives, {config: swim, members: 4}), "reading")), 6.15, 24.6) * within(mean(by(where(false_positives, {config: swim, members: 32}), "reading")), 85.5, 342))'
    kind: at_least
    unit: of the times
  - id: together
    statement: With one time to read a message, all ten published shares reproduce together
    location: table IV and figure 2
    published: 10
    known: expected
    measured: 'max(within(sum(by(where(false_positives, {config: swim, members: 32}), "reading")) / sum(by(where(false_positives, {config: swim, members: 4}), "reading")), 8, 25) + within(100 * sum(by(where(false_positives, {config: lha_probe}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 52.72, 82.72) + within(100 * sum(by(where(false_positives, {config: lha_suspicion}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 1.5, 6) + within(100 * sum(by(where(false_positives, {config: buddy}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 86.08, 102.08) + within(100 * sum(by(where(false_positives, {config: lifeguard}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 0.75, 3) + within(100 * sum(by(where(false_positives_at_healthy, {config: swim}), "reading")) / sum(by(where(false_positives, {config: swim}), "reading")), 0.1, 2) + within(100 * sum(by(where(false_positives_at_healthy, {config: lha_probe}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 20.88, 44.88) + within(100 * sum(by(where(false_positives_at_healthy, {config: lha_suspicion}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 3, 12) + within(100 * sum(by(where(false_positives_at_healthy, {config: buddy}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 29.57, 59.57) + within(100 * sum(by(where(false_positives_at_healthy, {config: lifeguard}), "reading")) / sum(by(where(false_positives_at_healthy, {config: swim}), "reading")), 0.5, 4))'
    kind: at_least
    unit: of 10
    finding: >-
      The longer reading takes, the nearer the growth comes to the published one, and the farther Lifeguard's share.

# Superseded. It was written before we knew the paper's set-up; handling.yaml has that.
id: lifeguard2018/handling
version: 2
title: What it does that reading a message takes time
source: {paper: lifeguard2018, table: "IV, figure 2"}
question: A slow member that is let through for a moment does not get to read all that waits. Is that why the published false positives grow more slowly with the number of slow members than ours, and is there one time to read at which all published shares come out together?
method: |
  Like lifeguard2018/interval, except that a slow member takes a time to handle each message, one after the other, while its timers go on:
  none, 0.02 or 0.1 ms; full has 0.05, 0.5 and 2 ms, too. The grid is every second value of D and of I as this version guesses, beginning with the shortest, and
  of C the two between which the published growth is judged, 4 and 32; full adds 16. What is asked at each time are the published values with the
  tolerances of lifeguard2018/interval, which were set before; what version 1 had found of the growth was known. That there is a time at which one of
  them comes out is a claim, the easier the more times there are; that there is one for all of them is the last, and decides. No time is chosen as the
  right one: the published agents were 128 of Consul's on one machine, and what a message took them is not known. One seed, and so
  no intervals: an avalanche of a hundred in one trial moves a small share. Members that are not slow read at once. None and a time differ in one thing
  more: at once means that a backlog is read before the suspicions that it confirms end, and any time, however short, that each message is wholly
  handled before the next. Version 1 had three of D's values, four of I's and three of the configurations.
worlds: [simulation]
system: {protocol: swim, preset: deployed, await_fallback: false, count_dead: false, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 4, blocked: 2048ms, normal: 1ms, per_message: 0s, for: 120s}}]
run: {warmup: 15s, duration: 135s}
sweep:
  faults.0.slow.per_message: [0s, 20us, 50us, 100us, 500us, 2ms]
  faults.0.slow.members: [4, 16, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 32768ms]
  faults.0.slow.normal: [1ms, 16ms, 256ms, 4096ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lha_suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 1, full: 1}
profiles:
  smoke: {sweep: {faults.0.slow.per_message: [0s, 100us], faults.0.slow.members: [4, 32], faults.0.slow.blocked: [2048ms], faults.0.slow.normal: [16ms]}}
  standard: {sweep: {faults.0.slow.per_message: [0s, 20us, 100us], faults.0.slow.members: [4, 32]}}
measure: [false_positives, false_positives_at_healthy]
figures:
  - name: handling
    title: False positives by the time that reading a message takes
    caption: A trial's mean over D and I, with 4 or with 32 slow members. Published are sums over the paper's grid, divided by 720, its number of trials for each C as this version guesses; what a message took is not known, so they are in the table only.
    x: per_message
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
    x: per_message
    y: false_positives_at_healthy
    series: [config]
    statistic: mean
    x_axis: {label: Time to read a message}
    y_axis: {label: False positives at healthy members, unit: per trial, min: 0}
tables:
  - name: handling
    title: What is published, by the time that a slow member takes to handle a message
    rows: [per_message]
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
      - "Published: Growth 13.9 times; LHA-Probe 67.72 % of SWIM; LHA-Suspicion 3 % of SWIM; Buddy 94.08 % of SWIM; Lifeguard 1.53 % of SWIM; FP− 0.39 % of FP; FP−, LHA-Probe 32.88 % of SWIM; FP−, LHA-Suspicion 6.71 % of SWIM; FP−, Buddy 44.57 % of SWIM; FP−, Lifeguard 1.89 % of SWIM. SWIM's false positives a trial are 8.2 with 4 slow members and 114 with 32, if there were 720 trials for each C, which is remembered. Growth is digitised from figure 2, the others are read in table IV."
  - name: handling-counts
    title: False positives by the time that a slow member takes to handle a message, sums over the grid
    rows: [per_message, config]
    columns:
      - {label: "FP, 4 slow", value: 'sum(where(false_positives, {members: 4}))', digits: 0}
      - {label: "FP, 32 slow", value: 'sum(where(false_positives, {members: 32}))', digits: 0}
      - {label: "FP, D up to 2 s", value: 'sum(where(false_positives, {blocked: [128ms, 512ms, 2048ms]}))', digits: 0}
      - {label: "FP, D = 8 s", value: 'sum(where(false_positives, {blocked: 8192ms}))', digits: 0}
      - {label: "FP, D = 33 s", value: 'sum(where(false_positives, {blocked: 32768ms}))', digits: 0}
      - {label: "FP−, 4 slow", value: 'sum(where(false_positives_at_healthy, {members: 4}))', digits: 0}
      - {label: "FP−, 32 slow", value: 'sum(where(false_positives_at_healthy, {members: 32}))', digits: 0}
      - {label: "FP−, D up to 2 s", value: 'sum(where(false_positives_at_healthy, {blocked: [128ms, 512ms, 2048ms]}))', digits: 0}
claims:
  - id: growth-falls
    statement: With 100 µs a message, SWIM's false positives grow less than half as much from 4 to 32 slow members as with none, towards the 13.9 published
    location: extends figure 2
    published: 50
    known: expected
    measured: '100 * (sum(where(false_positives, {config: swim, per_message: 100us, members: 32})) / max(1, sum(where(false_positives, {config: swim, per_message: 100us, members: 4})))) / (sum(where(false_positives, {config: swim, per_message: 0s, members: 32})) / max(1, sum(where(false_positives, {config: swim, per_message: 0s, members: 4}))))'
    kind: at_most
    unit: "% of the growth without"
  - id: lifeguard-holds
    statement: Lifeguard avoids at least nine in ten of SWIM's false positives however long a message takes
    location: extends table IV
    published: 10
    known: expected
    measured: 'max(100 * sum(by(where(false_positives, {config: lifeguard}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")))'
    kind: at_most
    unit: "% of SWIM"
  - id: growth
    statement: At one of these times at least, SWIM's false positives with 32 slow members are 8 to 25 times those with 4 (published 13.9)
    location: figure 2
    published: 1
    known: expected
    measured: 'sum(within(sum(by(where(false_positives, {config: swim, members: 32}), "per_message")) / sum(by(where(false_positives, {config: swim, members: 4}), "per_message")), 8, 25))'
    kind: at_least
    unit: of the times
  - id: fp-lha-probe
    statement: At one of these times at least, LHA-Probe alone leaves 67.72 ± 15 % of SWIM's false positives
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: lha_probe}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 52.72, 82.72))'
    kind: at_least
    unit: of the times
  - id: fp-lha-suspicion
    statement: At one of these times at least, LHA-Suspicion alone leaves 1.5 to 6 % (published 3.00)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: lha_suspicion}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 1.5, 6))'
    kind: at_least
    unit: of the times
  - id: fp-buddy
    statement: At one of these times at least, the Buddy System alone leaves 94.08 ± 8 %
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: buddy}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 86.08, 102.08))'
    kind: at_least
    unit: of the times
  - id: fp-lifeguard
    statement: At one of these times at least, Lifeguard leaves 0.75 to 3 % (published 1.53)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives, {config: lifeguard}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 0.75, 3))'
    kind: at_least
    unit: of the times
  - id: fpm-share
    statement: At one of these times at least, 0.1 to 2 % of SWIM's false positives are raised at healthy members (published 0.39)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 0.1, 2))'
    kind: at_least
    unit: of the times
    finding: >-
      At each of these times 5 to 7.5 % are raised at healthy members. It is metadata in alive messages that they hang
      on, which fill the datagrams (lifeguard2018/assumptions), and not the time to read.
  - id: fpm-lha-probe
    statement: At one of these times at least, LHA-Probe alone leaves 32.88 ± 12 % of SWIM's false positives at healthy members
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: lha_probe}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 20.88, 44.88))'
    kind: at_least
    unit: of the times
    finding: >-
      Its share at healthy members is 4 % where reading takes none, 7 % at 0.02 ms and 47 % at 0.1 ms, and so passes the
      published one between the last two.
  - id: fpm-lha-suspicion
    statement: At one of these times at least, LHA-Suspicion alone leaves 3 to 12 % at healthy members (published 6.71)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: lha_suspicion}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 3, 12))'
    kind: at_least
    unit: of the times
  - id: fpm-buddy
    statement: At one of these times at least, the Buddy System alone leaves 44.57 ± 15 % at healthy members
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: buddy}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 29.57, 59.57))'
    kind: at_least
    unit: of the times
    finding: >-
      The Buddy System alone leaves more than eight in ten at each of these times, and all in lifeguard2018/interval, for the
      reason given there: it tells a suspect only when somebody pings it, and cannot help news that is crowded out.
  - id: fpm-lifeguard
    statement: At one of these times at least, Lifeguard leaves 0.5 to 4 % at healthy members (published 1.89)
    location: table IV
    published: 1
    known: expected
    measured: 'sum(within(100 * sum(by(where(false_positives_at_healthy, {config: lifeguard}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 0.5, 4))'
    kind: at_least
    unit: of the times
  - id: total
    statement: At one of these times at least, SWIM has half to twice the published false positives a trial, with 4 slow members (8.2) and with 32 (114)
    location: figure 2, for 720 trials for each C as this version guesses
    published: 1
    known: expected
    measured: 'sum(within(mean(by(where(false_positives, {config: swim, members: 4}), "per_message")), 4.1, 16.4) * within(mean(by(where(false_positives, {config: swim, members: 32}), "per_message")), 57, 228))'
    kind: at_least
    unit: of the times
  - id: together
    statement: At one of these times all ten published values come out together, the totals left out, as they rest on a guessed number of trials
    location: table IV and figure 2
    published: 10
    known: expected
    measured: 'max(within(sum(by(where(false_positives, {config: swim, members: 32}), "per_message")) / sum(by(where(false_positives, {config: swim, members: 4}), "per_message")), 8, 25) + within(100 * sum(by(where(false_positives, {config: lha_probe}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 52.72, 82.72) + within(100 * sum(by(where(false_positives, {config: lha_suspicion}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 1.5, 6) + within(100 * sum(by(where(false_positives, {config: buddy}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 86.08, 102.08) + within(100 * sum(by(where(false_positives, {config: lifeguard}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 0.75, 3) + within(100 * sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")) / sum(by(where(false_positives, {config: swim}), "per_message")), 0.1, 2) + within(100 * sum(by(where(false_positives_at_healthy, {config: lha_probe}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 20.88, 44.88) + within(100 * sum(by(where(false_positives_at_healthy, {config: lha_suspicion}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 3, 12) + within(100 * sum(by(where(false_positives_at_healthy, {config: buddy}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 29.57, 59.57) + within(100 * sum(by(where(false_positives_at_healthy, {config: lifeguard}), "per_message")) / sum(by(where(false_positives_at_healthy, {config: swim}), "per_message")), 0.5, 4))'
    kind: at_least
    unit: of 10
    finding: >-
      Five of ten at 0.1 ms, four at none, three at 0.02 ms. Growth falls from 52 times over 36 to 17, into what is
      published, but what the components take away falls with it: Lifeguard leaves 1.4, 3.7 and 7.1 %, LHA-Suspicion
      2.0, 4.6 and 13 %. At 0.1 ms half of SWIM's false positives come from blocks of 2 s and less, whose members do not
      get to the end of what waits for them; at none and at 0.02 ms it is one in fourteen or fewer. None of these times
      gives growth as published and a gain as published together, and so one time to read at slow members does not
      explain the table. What a time at all members would do was not examined.

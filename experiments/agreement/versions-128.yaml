id: agreement/versions-128
version: 2
title: Each preset beside its version of memberlist, in a group of 128
source: {paper: hashicorp-memberlist, section: state.go}
question: Do the presets agree with memberlist v0.1.0 and v0.7.0 in a group of 128, too?
method: |
  The experiment repeats agreement/versions with the group and the 120 s of lifeguard2018/interval, and blocks of 32.8 s.
  One configuration has no Lifeguard. The other has α = β = 4, so that the longest timeout, 33.7 s, is just longer than a block.
  It would be shorter if members declared faulty did not count in the group's size. Each simulated trial pools 3 runs.

  Configurations, numbers of trials and tolerances were fixed before these trials ran. A few other trials of memberlist in these
  configurations were in view when the presets were made.

  In virtual time memberlist handles one datagram at a time, so a suspicion can time out between two of them. With
  per_message: 1ns the presets do the same, as in Lifeguard's experiments. That key was set with the recorded runs in view.
worlds: [simulation, memberlist, memberlist-2017]
system:
  protocol: swim
  members: 128
  suspicion_mult: 5
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, s: 0, beta: 1}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 16, blocked: 32768ms, normal: 64ms, for: 120s}}]
run: {warmup: 15s, duration: 135s}
sweep:
  cell:
    - {name: plain, label: "C 16, I 64 ms"}
    - name: lifeguard
      label: C 24, I 16 ms, Lifeguard
      set: {faults.0.slow.members: 24, faults.0.slow.normal: 16ms, system.suspicion_mult: 4, system.lifeguard.s: 7, system.lifeguard.beta: 4}
  code:
    - {name: preset-2017, label: preset memberlist-2017, set: {world: simulation, run.pool: 3, system.preset: memberlist-2017, faults.0.slow.per_message: 1ns}}
    - {name: library-2017, label: memberlist v0.1.0, set: {world: memberlist-2017, system.preset: memberlist-2017}}
    - {name: preset-today, label: preset deployed, set: {world: simulation, run.pool: 3, system.preset: deployed, faults.0.slow.per_message: 1ns}}
    - {name: library-today, label: memberlist v0.7.0, set: {world: memberlist, system.preset: deployed}}
trials: {smoke: 1, standard: 8, full: 8}
recompute: 4 trials
measure: [false_positives, false_positives_at_healthy, probe_failures, refutations, messages_sent]
tables:
  - name: versions-128
    title: False positives and load per trial, in a group of 128
    rows: [cell, code]
    columns:
      - {label: FP at slow members, value: mean(false_positives) - mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 1}
      - {label: Refutations, value: mean(refutations), digits: 1}
      - {label: Messages, value: mean(messages_sent), digits: 0}
  - name: versions-128-ratios
    title: False positives at slow members, memberlist's divided by its preset's
    rows: [cell]
    columns:
      - {label: v0.1.0, value: '(mean(where(false_positives, {code: library-2017})) - mean(where(false_positives_at_healthy, {code: library-2017}))) / (mean(where(false_positives, {code: preset-2017})) - mean(where(false_positives_at_healthy, {code: preset-2017})))', digits: 2, interval: true}
      - {label: v0.7.0, value: '(mean(where(false_positives, {code: library-today})) - mean(where(false_positives_at_healthy, {code: library-today}))) / (mean(where(false_positives, {code: preset-today})) - mean(where(false_positives_at_healthy, {code: preset-today})))', digits: 2, interval: true}
claims:
  - id: fp-2017
    statement: In both configurations, memberlist v0.1.0 has as many false positives at slow members as its preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-2017}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: library-2017}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events
  - id: probe-failures-2017
    statement: In both configurations, memberlist v0.1.0 has as many failed probes as its preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(probe_failures, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(probe_failures, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: events
  - id: messages-2017
    statement: In both configurations, memberlist v0.1.0 sends as many messages as its preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(messages_sent, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(messages_sent, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: messages
  - id: fp-today
    statement: In both configurations, memberlist v0.7.0 has as many false positives at slow members as its preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-today}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: library-today}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events
  - id: probe-failures-today
    statement: In both configurations, memberlist v0.7.0 has as many failed probes as its preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(probe_failures, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(probe_failures, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: events
  - id: messages-today
    statement: In both configurations, memberlist v0.7.0 sends as many messages as its preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(messages_sent, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(messages_sent, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: messages

id: agreement/versions-128
version: 2
title: Simulator presets compared with two memberlist versions, with 128 members
source: {paper: hashicorp-memberlist, section: state.go}
question: Do the presets agree with memberlist v0.1.0 and v0.7.0 in a cluster of 128, too?
method: |
  This repeats agreement/versions with 128 members and 32.8 s stalls for 120 s, as in lifeguard2018/interval. One configuration
  disables Lifeguard. The other uses α = β = 4, so the maximum timeout of 33.7 s is just longer than a stall. That timeout would
  be shorter if dead members didn't count toward cluster size. Each simulated trial pools 3 runs.

  We fixed the configurations, trial counts, and tolerances in advance, but had seen a few memberlist trials in these
  configurations when we built the presets. After seeing the recording, we added per_message: 1ns. It lets a suspicion expire
  between two packets, as it can in memberlist in virtual time and in our Lifeguard experiments.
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
    title: False positives and load per trial
    caption: The cluster has 128 members.
    rows: [cell, code]
    columns:
      - {label: FP at slow members, value: mean(false_positives) - mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 1}
      - {label: Refutations, value: mean(refutations), digits: 1}
      - {label: Messages, value: mean(messages_sent), digits: 0}
  - name: versions-128-ratios
    title: False positives reported by slow members, ratio of memberlist to the simulator
    rows: [cell]
    columns:
      - {label: v0.1.0, value: '(mean(where(false_positives, {code: library-2017})) - mean(where(false_positives_at_healthy, {code: library-2017}))) / (mean(where(false_positives, {code: preset-2017})) - mean(where(false_positives_at_healthy, {code: preset-2017})))', digits: 2, interval: true}
      - {label: v0.7.0, value: '(mean(where(false_positives, {code: library-today})) - mean(where(false_positives_at_healthy, {code: library-today}))) / (mean(where(false_positives, {code: preset-today})) - mean(where(false_positives_at_healthy, {code: preset-today})))', digits: 2, interval: true}
claims:
  - id: fp-2017
    statement: In both configurations, memberlist v0.1.0 has as many false positives reported by slow members as its simulator preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-2017}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: library-2017}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events
  - id: probe-failures-2017
    statement: In both configurations, memberlist v0.1.0 has as many failed probes as its simulator preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(probe_failures, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(probe_failures, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: events
  - id: messages-2017
    statement: In both configurations, memberlist v0.1.0 sends as many messages as its simulator preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(messages_sent, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(messages_sent, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: messages
  - id: fp-today
    statement: In both configurations, memberlist v0.7.0 has as many false positives reported by slow members as its simulator preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-today}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: library-today}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events
  - id: probe-failures-today
    statement: In both configurations, memberlist v0.7.0 has as many failed probes as its simulator preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(probe_failures, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(probe_failures, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: events
  - id: messages-today
    statement: In both configurations, memberlist v0.7.0 sends as many messages as its simulator preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(messages_sent, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(messages_sent, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: messages

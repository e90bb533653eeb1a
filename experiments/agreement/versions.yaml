id: agreement/versions
version: 1
title: Simulator presets compared with two memberlist versions, in twelve configurations
source: {paper: hashicorp-memberlist, section: state.go}
question: Do slow members cause as many false positives in memberlist v0.1.0 and v0.7.0 as in the presets that model them?
method: |
  For 66 s, C of 32 members alternate between a stall of length D and a gap of length I. Ten configurations have a fixed health
  score and fixed timeouts (α = 5). Two use Lifeguard with α = 4 and β = 2, which produces enough false positives to compare.
  Both memberlist versions run unmodified in virtual time, and each simulated trial pools 3 runs.

  We evaluate only the false positives that slow members report, because those from healthy members come in rare bursts. We
  exclude I = 1,024 ms, which has almost none. The configurations and tolerances were fixed in advance. We chose the exclusion
  and the number of trials after seeing 20 trials that aren't counted.

  In virtual time, a member clears its backlog during any delay. Agreement therefore doesn't show how much a real process would
  read.
worlds: [simulation, memberlist, memberlist-2017]
system:
  protocol: swim
  members: 32
  suspicion_mult: 5
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, s: 0, beta: 1}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 10s, slow: {members: 8, blocked: 16384ms, normal: 64ms, for: 66s}}]
run: {warmup: 10s, duration: 76s}
sweep:
  cell:
    - {name: d8-i16, label: "C 8, D 8.2 s, I 16 ms", set: {faults.0.slow.blocked: 8192ms, faults.0.slow.normal: 16ms}}
    - {name: d8-i256, label: "C 8, D 8.2 s, I 256 ms", set: {faults.0.slow.blocked: 8192ms, faults.0.slow.normal: 256ms}}
    - {name: d16-i1, label: "C 8, D 16.4 s, I 1 ms", set: {faults.0.slow.normal: 1ms}}
    - {name: d16-i16, label: "C 8, D 16.4 s, I 16 ms", set: {faults.0.slow.normal: 16ms}}
    - {name: d16-i256, label: "C 8, D 16.4 s, I 256 ms", set: {faults.0.slow.normal: 256ms}}
    - {name: d16-i1024, label: "C 8, D 16.4 s, I 1,024 ms", set: {faults.0.slow.normal: 1024ms}}
    - {name: d32-i16, label: "C 8, D 32.8 s, I 16 ms", set: {faults.0.slow.blocked: 32768ms, faults.0.slow.normal: 16ms}}
    - {name: d32-i256, label: "C 8, D 32.8 s, I 256 ms", set: {faults.0.slow.blocked: 32768ms, faults.0.slow.normal: 256ms}}
    - {name: c4, label: "C 4, D 16.4 s, I 64 ms", set: {faults.0.slow.members: 4}}
    - {name: c12, label: "C 12, D 16.4 s, I 64 ms", set: {faults.0.slow.members: 12}}
    - name: lifeguard-i16
      label: C 8, D 16.4 s, I 16 ms, Lifeguard
      set: {faults.0.slow.normal: 16ms, system.suspicion_mult: 4, system.lifeguard.s: 7, system.lifeguard.beta: 2}
    - name: lifeguard-i256
      label: C 8, D 16.4 s, I 256 ms, Lifeguard
      set: {faults.0.slow.normal: 256ms, system.suspicion_mult: 4, system.lifeguard.s: 7, system.lifeguard.beta: 2}
  code:
    - {name: preset-2017, label: preset memberlist-2017, set: {world: simulation, run.pool: 3, system.preset: memberlist-2017}}
    - {name: library-2017, label: memberlist v0.1.0, set: {world: memberlist-2017, system.preset: memberlist-2017}}
    - {name: preset-today, label: preset deployed, set: {world: simulation, run.pool: 3, system.preset: deployed}}
    - {name: library-today, label: memberlist v0.7.0, set: {world: memberlist, system.preset: deployed}}
trials: {smoke: 1, standard: 60, full: 60}
recompute: 48 trials
measure: [false_positives, false_positives_at_healthy, probe_failures, refutations, messages_sent]
figures:
  - name: gaps
    title: False positives reported by slow members, in memberlist and in our presets
    caption: Eight of 32 members stall for 16.4 s, with gaps of length I between the stalls. The tables have the other configurations.
    x: code
    y: [{label: False positives, value: mean(false_positives) - mean(false_positives_at_healthy)}]
    series: [cell]
    where: {cell: [d16-i1, d16-i16, d16-i256]}
    x_axis: {label: Implementation}
    y_axis: {label: False positives reported by slow members, unit: per trial, min: 0}
tables:
  - name: versions
    title: False positives and load per trial
    caption: The cluster has 32 members.
    rows: [cell, code]
    columns:
      - {label: FP at slow members, value: mean(false_positives) - mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 1}
      - {label: Refutations, value: mean(refutations), digits: 1}
      - {label: Messages, value: mean(messages_sent), digits: 0}
    notes:
      - >-
        memberlist v0.7.0 logs up to 19% more failed probes than the simulator. With 8.2 s stalls and 16 ms gaps, healthy members
        report 8.6 false positives in the simulator, compared with 62.5 in v0.1.0.
    # results: agreement/versions.more-failed-probes% .at-healthy
  - name: versions-ratios
    title: False positives reported by slow members, ratio of memberlist to the simulator
    rows: [cell]
    columns:
      - {label: v0.1.0, value: '(mean(where(false_positives, {code: library-2017})) - mean(where(false_positives_at_healthy, {code: library-2017}))) / (mean(where(false_positives, {code: preset-2017})) - mean(where(false_positives_at_healthy, {code: preset-2017})))', digits: 2, interval: true}
      - {label: v0.7.0, value: '(mean(where(false_positives, {code: library-today})) - mean(where(false_positives_at_healthy, {code: library-today}))) / (mean(where(false_positives, {code: preset-today})) - mean(where(false_positives_at_healthy, {code: preset-today})))', digits: 2, interval: true}
    notes:
      - >-
        Excluding the configuration with almost no false positives, the library's count is 0.88 to 1.12 times the simulator's for
        v0.1.0, and 0.92 to 1.24 times for v0.7.0.
    # results: agreement/versions.least-2017 .most-2017 .least-today .most-today
values:
  - {id: least-2017, digits: 2, value: 'min((mean(by(where(false_positives, {code: library-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))) / (mean(by(where(false_positives, {code: preset-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))))'}
  - {id: most-2017, digits: 2, value: 'max((mean(by(where(false_positives, {code: library-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))) / (mean(by(where(false_positives, {code: preset-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))))'}
  - {id: gaps-2017, digits: 1, value: 'mean(by(where(false_positives, {code: library-2017, cell: [d16-i1, d16-i16, d16-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-2017, cell: [d16-i1, d16-i16, d16-i256]}), "cell"))'}
  - {id: least-today, digits: 2, value: 'min((mean(by(where(false_positives, {code: library-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))) / (mean(by(where(false_positives, {code: preset-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))))'}
  - {id: most-today, digits: 2, value: 'max((mean(by(where(false_positives, {code: library-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))) / (mean(by(where(false_positives, {code: preset-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))))'}
  - {id: gaps-today, digits: 1, value: 'mean(by(where(false_positives, {code: library-today, cell: [d16-i1, d16-i16, d16-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-today, cell: [d16-i1, d16-i16, d16-i256]}), "cell"))'}
  - {id: more-failed-probes, digits: 2, value: 'max(mean(by(where(probe_failures, {code: library-today}), "cell")) / mean(by(where(probe_failures, {code: preset-today}), "cell"))) - 1'}
  - {id: at-healthy, digits: 1, value: 'mean(by(where(false_positives_at_healthy, {cell: d8-i16, code: [preset-2017, library-2017]}), "code"))'}
claims:
  - id: fp-2017
    statement: In each of eleven configurations, memberlist v0.1.0 has as many false positives reported by slow members as its simulator preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: library-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-2017, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events
  - id: probe-failures-2017
    statement: In each of twelve configurations, memberlist v0.1.0 has as many failed probes as its simulator preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(probe_failures, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(probe_failures, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: events
  - id: messages-2017
    statement: In each of twelve configurations, memberlist v0.1.0 sends as many messages as its simulator preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(messages_sent, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(messages_sent, {code: library-2017}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: messages
  - id: fp-today
    statement: In each of eleven configurations, memberlist v0.7.0 has as many false positives reported by slow members as its simulator preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: library-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell")) - mean(by(where(false_positives_at_healthy, {code: library-today, cell: [d8-i16, d8-i256, d16-i1, d16-i16, d16-i256, d32-i16, d32-i256, c4, c12, lifeguard-i16, lifeguard-i256]}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events
  - id: probe-failures-today
    statement: In each of twelve configurations, memberlist v0.7.0 has as many failed probes as its simulator preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(probe_failures, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(probe_failures, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: events
  - id: messages-today
    statement: In each of twelve configurations, memberlist v0.7.0 sends as many messages as its simulator preset
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(messages_sent, {code: preset-today}), "cell"))'
    measured: 'mean(by(where(messages_sent, {code: library-today}), "cell"))'
    kind: relative
    tolerance: 10%
    unit: messages

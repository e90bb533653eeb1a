id: agreement/overdue-probe
version: 1
title: Real processes before and after memberlist's November 2017 change to overdue probes
source: {paper: hashicorp-memberlist, section: net.go}
question: Does the change increase false positives on real processes, and does the simulator match v0.1.0?
method: |
  A probe is overdue if its deadline passes while the member is blocked. In v0.1.0, it still opens a TCP connection, which gives
  the member time to read its backlog. Since November 2017, the connection fails immediately, so the member suspects the target
  first. In virtual time, the wait is enough to clear the whole backlog, but on a real process it may not be.

  For 50 s, 8 of 24 members alternate between a stall of length D and a gap of length I. Each is a process running unmodified
  memberlist on its own sockets, with compression, GOMAXPROCS=1, and GOGC=100. To isolate the change, we also run v0.7.0 on a
  transport that ignores the deadline, as v0.1.0 does. Four trials ran at a time on two cores, with priority over other work.

  We fixed the configurations, claims, and number of trials before recording, but had seen other v0.1.0 trials when we wrote the
  claim about the simulator. Each simulated trial pools 10 runs, and messages have no CPU cost (see agreement/message-cost). The
  simulator overestimates some counts and underestimates others.
worlds: [simulation, memberlist-2017-processes, memberlist-processes]
system:
  protocol: swim
  members: 24
  suspicion_mult: 5
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, s: 0, beta: 1}
faults: [{at: 4s, slow: {members: 8, blocked: 16384ms, normal: 64ms, for: 50s}}]
run: {warmup: 4s, duration: 54s}
sweep:
  cell:
    - {name: d8_i16, label: "D 8.2 s, I 16 ms", set: {faults.0.slow.blocked: 8192ms, faults.0.slow.normal: 16ms}}
    - {name: d8_i256, label: "D 8.2 s, I 256 ms", set: {faults.0.slow.blocked: 8192ms, faults.0.slow.normal: 256ms}}
    - {name: d16_i64, label: "D 16.4 s, I 64 ms"}
    - {name: lifeguard, label: "D 16.4 s, I 64 ms, Lifeguard with α = 4, β = 2", set: {system.suspicion_mult: 4, system.lifeguard.s: 7, system.lifeguard.beta: 2}}
  code:
    - {name: before, label: v0.1.0, set: {world: memberlist-2017-processes, system.preset: memberlist-2017}}
    - {name: after, label: v0.7.0, set: {world: memberlist-processes, system.preset: deployed}}
    - {name: undone, label: v0.7.0 with the former dial, set: {world: memberlist-processes, system.preset: deployed, system.peer.patient_dial: true}}
    - {name: preset-2017, label: preset memberlist-2017, set: {world: simulation, run.pool: 10, system.preset: memberlist-2017, network.latency: {uniform: [100us, 500us]}}}
    - {name: preset-today, label: preset deployed, set: {world: simulation, run.pool: 10, system.preset: deployed, network.latency: {uniform: [100us, 500us]}}}
trials: {smoke: 1, standard: 8, full: 8}
recompute: 6 trials
measure: [false_positives, false_positives_at_healthy, probe_failures, probe_failures_at_healthy]
tables:
  - name: overdue-probe
    title: False positives per trial, with slow members
    caption: Of 24 members, 8 are slow.
    rows: [cell, code]
    columns:
      - {label: FP at slow members, value: mean(false_positives) - mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 1}
      - {label: Failed probes by healthy members, value: mean(probe_failures_at_healthy), digits: 1}
  - name: overdue-probe-ratios
    title: False positives reported by slow members after the change, divided by those before it
    rows: [cell]
    columns:
      - {label: The change alone, value: '(mean(where(false_positives, {code: after})) - mean(where(false_positives_at_healthy, {code: after}))) / (mean(where(false_positives, {code: undone})) - mean(where(false_positives_at_healthy, {code: undone})))', digits: 2, interval: true}
      - {label: v0.7.0 ÷ v0.1.0, value: '(mean(where(false_positives, {code: after})) - mean(where(false_positives_at_healthy, {code: after}))) / (mean(where(false_positives, {code: before})) - mean(where(false_positives_at_healthy, {code: before})))', digits: 2, interval: true}
      - {label: The presets, value: '(mean(where(false_positives, {code: preset-today})) - mean(where(false_positives_at_healthy, {code: preset-today}))) / (mean(where(false_positives, {code: preset-2017})) - mean(where(false_positives_at_healthy, {code: preset-2017})))', digits: 2, interval: true}
values:
  - id: most-too-high # the simulator's largest overestimate, which we picked after seeing the results
    value: >-
      (mean(where(false_positives, {code: preset-today, cell: d8_i16})) - mean(where(false_positives_at_healthy, {code: preset-today, cell: d8_i16})))
      / (mean(where(false_positives, {code: after, cell: d8_i16})) - mean(where(false_positives_at_healthy, {code: after, cell: d8_i16})))
    digits: 1
  - id: most-too-low # its largest underestimate, picked likewise
    value: >-
      (mean(where(false_positives, {code: after, cell: d8_i256})) - mean(where(false_positives_at_healthy, {code: after, cell: d8_i256})))
      / (mean(where(false_positives, {code: preset-today, cell: d8_i256})) - mean(where(false_positives_at_healthy, {code: preset-today, cell: d8_i256})))
    digits: 1
claims:
  - id: change
    each: cell
    statement: "{}: the change alone increases the false positives that slow processes report"
    location: the library at v0.7.0
    known: expected
    published: {d8_i16: 1, d8_i256: 1, d16_i64: 1, lifeguard: 1}
    measured: '(mean(where(false_positives, {code: after, cell: {}})) - mean(where(false_positives_at_healthy, {code: after, cell: {}}))) / (mean(where(false_positives, {code: undone, cell: {}})) - mean(where(false_positives_at_healthy, {code: undone, cell: {}})))'
    kind: at_least
    unit: times
    digits: 2
  - id: fp
    statement: In each of four configurations, processes of v0.1.0 have as many false positives reported by slow members as its simulator preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-2017}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: before}), "cell")) - mean(by(where(false_positives_at_healthy, {code: before}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events

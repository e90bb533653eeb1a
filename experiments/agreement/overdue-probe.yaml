id: agreement/overdue-probe
version: 1
title: Slow members among real processes of memberlist v0.1.0
source: {paper: hashicorp-memberlist, section: net.go}
question: Do real processes of v0.1.0 have as many false positives as the preset memberlist-2017?
method: |
  A probe whose deadline passed while its member was blocked still dials its target in v0.1.0, and meanwhile the member
  reads what has arrived. Since November 2017 the dial fails at once, and the probe accuses first. In virtual time the
  member reads its whole backlog during the dial; a real process need not.

  For 50 s, 8 of 24 members are slow: their messages are blocked for a time D and then pass for a time I, in turns. Each
  member is a process with unmodified memberlist on its own sockets, with compression, GOMAXPROCS=1 and GOGC=100. Each
  simulated trial pools 10 runs.

  The four cells and the number of trials were fixed beforehand. The claim was written afterwards, with the tolerance of
  agreement/versions. The machine had two cores and a load of 20 to 45; the processes had nine times the usual weight in
  its scheduler, and three trials ran at a time. Processes of v0.7.0 are not recorded.
worlds: [simulation, memberlist-2017-processes]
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
    - {name: d8-i16, label: "D 8.2 s, I 16 ms", set: {faults.0.slow.blocked: 8192ms, faults.0.slow.normal: 16ms}}
    - {name: d8-i256, label: "D 8.2 s, I 256 ms", set: {faults.0.slow.blocked: 8192ms, faults.0.slow.normal: 256ms}}
    - {name: d16-i64, label: "D 16.4 s, I 64 ms"}
    - {name: lifeguard, label: "D 16.4 s, I 64 ms, Lifeguard with α = 4, β = 2", set: {system.suspicion_mult: 4, system.lifeguard.s: 7, system.lifeguard.beta: 2}}
  code:
    - {name: before, label: v0.1.0, set: {world: memberlist-2017-processes, system.preset: memberlist-2017}}
    # To measure the change itself, add these two, and the world memberlist-processes. The second undoes that change alone.
    # - {name: after, label: v0.7.0, set: {world: memberlist-processes, system.preset: deployed}}
    # - {name: undone, label: v0.7.0 with the former dial, set: {world: memberlist-processes, system.preset: deployed, system.peer.patient_dial: true}}
    - {name: preset-2017, label: preset memberlist-2017, set: {world: simulation, run.pool: 10, system.preset: memberlist-2017, network.latency: {uniform: [100us, 500us]}}}
    - {name: preset-today, label: preset deployed, set: {world: simulation, run.pool: 10, system.preset: deployed, network.latency: {uniform: [100us, 500us]}}}
trials: {smoke: 1, standard: 5, full: 5}
measure: [false_positives, false_positives_at_healthy, probe_failures, probe_failures_at_healthy]
tables:
  - name: overdue-probe
    title: False positives per trial, with 8 of 24 members slow
    rows: [cell, code]
    columns:
      - {label: FP at slow members, value: mean(false_positives) - mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 1}
      - {label: Of these at healthy members, value: mean(probe_failures_at_healthy), digits: 1}
claims:
  - id: fp
    statement: In each of four cells, processes of v0.1.0 have as many false positives at slow members as its preset
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: preset-2017}), "cell")) - mean(by(where(false_positives_at_healthy, {code: preset-2017}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: before}), "cell")) - mean(by(where(false_positives_at_healthy, {code: before}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events

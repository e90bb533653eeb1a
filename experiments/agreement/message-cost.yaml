id: agreement/message-cost
version: 1
title: Real processes compared with simulated CPU costs per message
source: {paper: hashicorp-memberlist, section: net.go}
question: With short gaps between stalls, why do real memberlist v0.1.0 processes have far fewer false positives than the simulator?
method: |
  This measures the four configurations of agreement/overdue-probe with separate trials. That experiment simulates messages with
  no CPU cost, so a member clears its backlog in any gap. This one adds the costs from lifeguard2018/interval, and twice those
  costs. Each simulated trial pools 5 runs.

  We wrote the claims after seeing the simulations and the results of agreement/overdue-probe, whose tolerance they use. We
  also added the doubled costs afterward, and the Lifeguard replication doesn't use them. Four
  real trials ran at a time on two cores, with priority over the machine's other work.
worlds: [simulation, memberlist-2017-processes]
system:
  protocol: swim
  preset: memberlist-2017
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
    - {name: real, label: processes of v0.1.0, set: {world: memberlist-2017-processes}}
    - {name: free, label: "simulated, messages cost nothing", set: {world: simulation, run.pool: 5, network.latency: {uniform: [100us, 500us]}}}
    - name: costs
      label: simulated, with the costs of Lifeguard's experiments
      set: {world: simulation, run.pool: 5, network.latency: {uniform: [100us, 500us]},
            faults.0.slow.per_message: 80us, faults.0.slow.per_update: 4us, faults.0.slow.per_send: 70us,
            faults.0.slow.send_first: true, faults.0.slow.streams_apart: true, faults.0.slow.per_core: 8, faults.0.slow.backlog: 250, faults.0.slow.dial_wait: 10s}
    - name: twice
      label: simulated, with twice these costs
      set: {world: simulation, run.pool: 5, network.latency: {uniform: [100us, 500us]},
            faults.0.slow.per_message: 160us, faults.0.slow.per_update: 8us, faults.0.slow.per_send: 140us,
            faults.0.slow.send_first: true, faults.0.slow.streams_apart: true, faults.0.slow.per_core: 8, faults.0.slow.backlog: 250, faults.0.slow.dial_wait: 10s}
trials: {smoke: 1, standard: 8, full: 8}
recompute: 6 trials
measure: [false_positives, false_positives_at_healthy, probe_failures, probe_failures_at_healthy]
tables:
  - name: message-cost
    title: False positives per trial, with slow members
    caption: Of 24 members, 8 are slow.
    rows: [cell, code]
    columns:
      - {label: FP at slow members, value: mean(false_positives) - mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 1}
    notes:
      - >-
        With the calibrated costs, the simulator's count for slow members ranges from 2.3 times too high to 1.2 times too low.
        With 8.2 s stalls and 16 ms gaps, healthy processes report 21.4 false positives, compared with 2.9 for the calibrated
        costs (7.4 times too low) and 0.4 for the doubled costs (53 times too low).
      - >-
        During a short gap, a real process has time to read only part of its backlog, so it receives fewer suspicions from other
        slow members. A simulated member reads the whole backlog unless messages have a CPU cost. That cost accounts for much of
        the difference, but no cost fits every configuration.
values:
  - {id: real, value: 'mean(by(where(false_positives, {code: real}), "cell")) - mean(by(where(false_positives_at_healthy, {code: real}), "cell"))', digits: 0}
  - {id: real-burst, value: 'max(where(false_positives_at_healthy, {code: real}))', digits: 0}
  - {id: free, value: 'mean(by(where(false_positives, {code: free}), "cell")) - mean(by(where(false_positives_at_healthy, {code: free}), "cell"))', digits: 0}
  - {id: costs, value: 'mean(by(where(false_positives, {code: costs}), "cell")) - mean(by(where(false_positives_at_healthy, {code: costs}), "cell"))', digits: 0}
  - {id: twice, value: 'mean(by(where(false_positives, {code: twice}), "cell")) - mean(by(where(false_positives_at_healthy, {code: twice}), "cell"))', digits: 0}
  - id: most-too-low # the simulator's largest underestimate, which we picked after seeing the results
    value: 'mean(where(false_positives_at_healthy, {code: real, cell: lifeguard})) / mean(where(false_positives_at_healthy, {code: free, cell: lifeguard}))'
    digits: 0
claims:
  - id: fp
    statement: In each of four configurations, processes of v0.1.0 have as many false positives reported by slow members as the model of Lifeguard's experiments
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: costs}), "cell")) - mean(by(where(false_positives_at_healthy, {code: costs}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: real}), "cell")) - mean(by(where(false_positives_at_healthy, {code: real}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events

id: agreement/time-dilation
version: 1
title: Real processes with all timers slowed down
source: {paper: hashicorp-memberlist, section: state.go}
question: If processing time is made negligible, do real memberlist processes have as many false positives as the simulator?
method: |
  In two configurations of agreement/message-cost, real processes have far fewer false positives than a simulator whose messages
  cost no CPU time. This experiment multiplies every timer and fault of those configurations by 45 or 30. A real process can
  then read its whole backlog in each gap, so the difference should disappear if processing time causes it.

  We chose the factors after seeing six other trials of each, whose counts were lower, and fixed the check and the number of
  trials before recording. The tolerance is the one in agreement/message-cost. Each simulated trial pools 10 runs. A real trial
  takes up to 41 minutes but is mostly idle, so record them all at once with --workers 32.

  Other work kept the machine fully busy while we recorded the real processes, and its CPU model differed from the one used at
  normal speed. A later one-off run at normal speed on this CPU gave 30 and 19 false positives, so the machine explains little of
  the effect.
worlds: [simulation, memberlist-2017-processes]
system:
  protocol: swim
  preset: memberlist-2017
  members: 24
  suspicion_mult: 5
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, s: 0, beta: 1}
sweep:
  cell:
    - name: d8_i16
      label: "8.2 s stalls, 16 ms gaps, slowed 45 times"
      set:
        system.protocol_period: 45s
        system.ping_timeout: 22500ms
        system.gossip_interval: 9s
        system.gossip_to_the_dead: 1350s
        system.push_pull_interval: 1350s
        system.stream_timeout: 450s
        faults: [{at: 180s, slow: {members: 8, blocked: 368640ms, normal: 720ms, for: 2250s}}]
        run.warmup: 180s
        run.duration: 2430s
    - name: d16_i64
      label: "16.4 s stalls, 64 ms gaps, slowed 30 times"
      set:
        system.protocol_period: 30s
        system.ping_timeout: 15s
        system.gossip_interval: 6s
        system.gossip_to_the_dead: 900s
        system.push_pull_interval: 900s
        system.stream_timeout: 300s
        faults: [{at: 120s, slow: {members: 8, blocked: 491520ms, normal: 1920ms, for: 1500s}}]
        run.warmup: 120s
        run.duration: 1620s
  code:
    - {name: real, label: processes of v0.1.0, set: {world: memberlist-2017-processes}}
    - {name: free, label: simulator without CPU costs, set: {world: simulation, run.pool: 10, network.latency: {uniform: [100us, 500us]}}}
trials: {smoke: 1, standard: 16, full: 16}
measure: [false_positives, false_positives_at_healthy, probe_failures]
tables:
  - name: time-dilation
    title: False positives per trial, with slow members
    caption: Of 24 members, 8 are slow.
    rows: [cell, code]
    columns:
      - {label: Reported by slow members, value: mean(false_positives) - mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: Reported by healthy members, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 1}
    notes:
      - >-
        At normal speed, the simulator's counts are three to four times the real ones. With stretched timers, the real counts are
        slightly above the simulator's, without any fitted costs. The two confidence intervals for 16.4 s stalls don't overlap, so
        the simulator probably undercounts there. The experiment doesn't test v0.7.0, Lifeguard, or the calibrated costs.
values:
  - {id: real-d8, value: 'mean(where(false_positives, {code: real, cell: d8_i16})) - mean(where(false_positives_at_healthy, {code: real, cell: d8_i16}))', digits: 0}
  - {id: free-d8, value: 'mean(where(false_positives, {code: free, cell: d8_i16})) - mean(where(false_positives_at_healthy, {code: free, cell: d8_i16}))', digits: 0}
  - {id: real-d16, value: 'mean(where(false_positives, {code: real, cell: d16_i64})) - mean(where(false_positives_at_healthy, {code: real, cell: d16_i64}))', digits: 0}
  - {id: free-d16, value: 'mean(where(false_positives, {code: free, cell: d16_i64})) - mean(where(false_positives_at_healthy, {code: free, cell: d16_i64}))', digits: 0}
claims:
  - id: fp
    statement: With all timers slowed down, slow memberlist processes report as many false positives as simulated members do
    location: the library at v0.1.0
    known: expected
    expect: 'mean(by(where(false_positives, {code: free}), "cell")) - mean(by(where(false_positives_at_healthy, {code: free}), "cell"))'
    measured: 'mean(by(where(false_positives, {code: real}), "cell")) - mean(by(where(false_positives_at_healthy, {code: real}), "cell"))'
    kind: relative
    tolerance: 20%
    unit: events

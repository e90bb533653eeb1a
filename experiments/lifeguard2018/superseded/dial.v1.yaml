id: lifeguard2018/dial
version: 1
title: What memberlist's change of November 2017 does to false positives
source: {paper: lifeguard2018, section: V}
question: Does a slow member accuse more healthy ones since its overdue probe no longer waits for a connection?
method: |
  Until November 2017 (memberlist 9f5b38f), a probe that was overdue connected for its ping over TCP before it accused. Since then it accuses at once, ahead of the member's
  backlog, and the answers to that backlog carry the suspicion to other slow members. Both run over the whole grid of lifeguard2018/interval, in its model. How long
  the probe of 2017 waited is chosen there; lifeguard2018/handling varies it. The effect had been seen in other trials when the claims were written.
  The number of repetitions was chosen with the first two in view, which are among the five.
worlds: [simulation]
system:
  protocol: swim
  preset: memberlist-2017
  await_fallback: false
  members: 128
  reconnect_interval: 30s
  keep_pace: false
  wire: {codec: memberlist, contents: consul-0.8, compress: true, compress_every: 128}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false, own_pings_only: false}
network: {latency: {uniform: [100us, 500us]}}
faults:
  - at: 15s
    slow: {members: 16, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true,
           per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, per_core: 8, backlog: 250, dial_wait: 10s}
run: {warmup: 15s, seed_by_faults: true}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 4ms, 16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
  probe:
    - {name: waits, label: "until November 2017"}
    - {name: at_once, label: "since then", set: {system.fallback_dial: 0s}}
trials: {smoke: 1, standard: 5, full: 10}
recompute: 20 trials
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
figures:
  - name: dial
    title: False positives before and after the change of November 2017
    caption: A run's mean over D and I.
    x: members
    y: [false_positives]
    series: [config, probe]
    statistic: mean
    show: [interval]
    x_axis: {label: Slow members C, unit: of 128, min: 0, max: 34}
    y_axis: {label: False positives, unit: per run, scale: log}
tables:
  - name: dial
    title: False positives in a run, means over the grid
    rows: [config, probe]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2, interval: true}
      - {label: "FP, times those of 2017", value: 'mean(false_positives) / mean(baseline(false_positives, {probe: waits}))', digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 3, interval: true}
claims:
  - id: swim
    statement: "Without Lifeguard, the change raises false positives by half or more"
    location: our question
    published: 1.5
    known: expected
    measured: 'mean(where(false_positives, {config: swim, probe: at_once})) / mean(where(false_positives, {config: swim, probe: waits}))'
    kind: at_least
    unit: times
  - id: lifeguard
    statement: "With Lifeguard, the change raises false positives by half or more"
    location: our question
    published: 1.5
    known: expected
    measured: 'mean(where(false_positives, {config: lifeguard, probe: at_once})) / mean(where(false_positives, {config: lifeguard, probe: waits}))'
    kind: at_least
    unit: times

id: lifeguard2018/dial
version: 2
title: Effect of memberlist's November 2017 change to overdue probes
source: {paper: lifeguard2018, section: V}
question: Do slow members cause more false positives if overdue probes don't wait for a TCP connection?
method: |
  From March to November 2017 (memberlist 1a7d249 to 9f5b38f), an overdue probe opened a TCP connection before suspecting its
  target. The authors' build may be older. In other versions, the member suspects the target before reading its backlog, and its
  replies then spread the suspicion to other slow members.

  We run both behaviors with the model and full sweep of lifeguard2018/interval. The length of the wait is an assumption, which
  lifeguard2018/handling varies. We chose the claims and the number of repetitions after seeing results.
worlds: [simulation]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  reconnect_interval: 30s
  keep_pace: true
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
    - {name: waits, label: "waits"}
    - {name: at_once, label: "no wait", set: {system.fallback_dial: 0s}}
trials: {smoke: 1, standard: 5, full: 10}
recompute: 20 trials
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms]}}
measure: [false_positives, false_positives_at_healthy, own_verdicts_at_healthy, messages_sent, bytes_sent]
figures:
  - name: dial
    title: False positives with and without the wait of an overdue probe
    caption: >-
      The cluster has 128 members. Mean per trial over all block lengths D and gaps I. memberlist waited from March to November
      2017.
    x: members
    y: [false_positives]
    series: [config, probe]
    statistic: mean
    show: [interval]
    x_axis: {label: Slow members, min: 0, max: 34}
    y_axis: {label: False positives, unit: per trial, scale: log}
tables:
  - name: dial
    title: False positives per trial, means over all configurations
    rows: [config, probe]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2, interval: true}
      - {label: "FP, relative to waiting", value: 'mean(false_positives) / mean(baseline(false_positives, {probe: waits}))', digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 3, interval: true}
values:                                    # each with the wait, and then without it
  - {id: fp-swim, value: 'mean(by(where(false_positives, {config: swim}), "probe"))', digits: 1}
  - {id: fpm-swim, value: 'mean(by(where(false_positives_at_healthy, {config: swim}), "probe"))', digits: 2}
  - id: share
    value: '100 * mean(by(where(false_positives, {config: lifeguard}), "probe")) / mean(by(where(false_positives, {config: swim}), "probe"))'
    unit: "%"
    digits: 2
  - id: growth
    value: >-
      mean(by(where(false_positives, {config: swim, members: 32}), "probe"))
      / mean(by(where(false_positives, {config: swim, members: 4}), "probe"))
    digits: 1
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

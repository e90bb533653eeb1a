id: lifeguard2018/buddy
version: 2
title: The Buddy System with and without indirect probes
source: {paper: lifeguard2018, table: IV}
question: Does the Buddy System prevent more false positives if indirect probers also notify the suspect?
method: |
  In the paper, every ping to a suspect notifies it of the suspicion, including indirect pings. memberlist does this only for
  direct pings. We compare the two in twelve configurations of lifeguard2018/interval that have many false positives.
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
  faults.0.slow.members: [16]
  faults.0.slow.blocked: [2048ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 16ms, 64ms, 256ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: own_pings, label: "Buddy System, own pings only", set: {system.lifeguard.buddy: true, system.lifeguard.own_pings_only: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 10, full: 10}
recompute: 10 trials
profiles:
  smoke: {sweep: {faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms]}}
measure: [false_positives, false_positives_at_healthy, own_verdicts_at_healthy, messages_sent, bytes_sent]
tables:
  - name: buddy
    title: False positives per trial, by which pings notify the suspect
    rows: [config]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: "FP, % of SWIM", value: '100 * mean(false_positives) / mean(baseline(false_positives, {config: swim}))', digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: "FP−, own timeouts", value: mean(own_verdicts_at_healthy), digits: 2, interval: true}
claims:
  - id: helpers-matter
    statement: "Notifying the suspect in indirect pings prevents at least 5% of false positives"
    location: our question
    published: 95
    known: expected
    measured: '100 * mean(where(false_positives, {config: buddy})) / mean(where(false_positives, {config: own_pings}))'
    kind: at_most
    unit: "% of own pings only"

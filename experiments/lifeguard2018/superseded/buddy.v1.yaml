id: lifeguard2018/buddy
version: 1
title: Whom the Buddy System tells
source: {paper: lifeguard2018, table: IV}
question: Does the Buddy System prevent more false positives if helpers tell a suspect, too?
method: |
  By the paper, a member tells a suspect in every ping, also in one that it sends for another. memberlist does so only in its own. Both run in nine cells of
  lifeguard2018/interval that have many false positives.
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
  faults.0.slow.members: [16]
  faults.0.slow.blocked: [2048ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 16ms, 256ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: own_pings, label: "Buddy System, own pings only", set: {system.lifeguard.buddy: true, system.lifeguard.own_pings_only: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 10, full: 10}
recompute: 10 trials
profiles:
  smoke: {sweep: {faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
tables:
  - name: buddy
    title: False positives in a run, by whom the Buddy System tells
    rows: [config]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: "FP, % of SWIM", value: '100 * mean(false_positives) / mean(baseline(false_positives, {config: swim}))', digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
claims:
  - id: helpers-matter
    statement: "Helpers that tell a suspect prevent at least 5 % of the false positives"
    location: our question
    published: 95
    known: expected
    measured: '100 * mean(where(false_positives, {config: buddy})) / mean(where(false_positives, {config: own_pings}))'
    kind: at_most
    unit: "% of own pings only"

id: lifeguard2018/handling
version: 5
title: How much the chosen model of a slow member matters
source: {paper: lifeguard2018, table: IV}
question: How do false positives depend on the values that we chose for the handling of messages?
method: |
  We take twelve configurations of lifeguard2018/interval that have many false positives, and change one message-handling
  parameter at a time. README.md gives the source of each value.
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
  handling:
    - {name: base, label: "the model"}
    - {name: no_wait, label: "the probe waits for a round trip only", set: {faults.0.slow.dial_wait: 0s}}
    - {name: short_wait, label: "it waits for the backlog for 2 ms at most", set: {faults.0.slow.dial_wait: 2ms}}
    - {name: half, label: "half the costs", set: {faults.0.slow.per_message: 40us, faults.0.slow.per_update: 2us, faults.0.slow.per_send: 35us}}
    - {name: double, label: "twice the costs", set: {faults.0.slow.per_message: 160us, faults.0.slow.per_update: 8us, faults.0.slow.per_send: 140us}}
    - {name: by_turns, label: "reading and sending by turns", set: {faults.0.slow.send_first: false}}
    - {name: streams_queue, label: "streams queue behind datagrams", set: {faults.0.slow.streams_apart: false}}
    - {name: own_core, label: "no shared cores", set: {faults.0.slow.per_core: 0}}
    - {name: unbounded, label: "no bound on the backlog", set: {faults.0.slow.backlog: 0}}
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 3, full: 10}
recompute: 20 trials
profiles:
  smoke: {sweep: {faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms], handling: [base, no_wait]}}
measure: [false_positives, false_positives_at_healthy, own_verdicts_at_healthy, messages_sent, bytes_sent]
tables:
  - name: handling
    title: False positives per trial under other models of a slow member
    caption: Means over twelve configurations with 16 slow members. FP counts false positives reported by any member, and FP− those reported by healthy members.
    rows: [config, handling]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: "FP, % of the model's", value: '100 * mean(false_positives) / mean(baseline(false_positives, {handling: base}))', digits: 0, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: "FP−, own timeouts", value: mean(own_verdicts_at_healthy), digits: 2, interval: true}
      - {label: Messages, unit: thousands, value: mean(messages_sent) / 1000, digits: 0}
claims:
  - id: holds
    statement: "Under every variant, Lifeguard has at most 10% of SWIM's false positives"
    location: our question
    published: 10
    known: expected
    measured: 'max(100 * mean(by(where(false_positives, {config: lifeguard}), "handling")) / mean(by(where(false_positives, {config: swim}), "handling")))'
    kind: at_most
    unit: "% of SWIM"

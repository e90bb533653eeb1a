id: lifeguard2018/assumptions
version: 4
title: How much the assumed parameters matter
source: {paper: lifeguard2018, table: IV}
question: Do the results depend on agent settings that the paper doesn't specify?
method: |
  We take twelve configurations of lifeguard2018/interval that have many false positives, and change one assumption about the
  agents at a time. README.md gives the source of each assumption.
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
  assumption:
    - {name: base, label: "the model"}
    - {name: consul06, label: "the metadata of Consul 0.6", set: {system.wire.contents: consul-0.6}}
    - {name: latency, label: "a tenth of the latency", set: {network.latency: {uniform: [10us, 50us]}, system.fallback_dial: 60us}}
    - {name: living, label: "n without the dead", set: {system.count_dead: false}}
    - {name: no_reconnect, label: "no reconnecting", set: {system.reconnect_interval: 0s}}
    - {name: slower_pace, label: "the probe ticker slows down, as in the paper's formula", set: {system.keep_pace: false}}
    - {name: memberlist, label: "Lifeguard as memberlist has it", set: {system.lifeguard.s: 7, system.lifeguard.every_nack: true, system.lifeguard.nacks_excuse: true, system.lifeguard.keep_timeout: true, system.lifeguard.nack_share: 1, system.lifeguard.k_from_alpha: true, system.lifeguard.own_pings_only: true}}
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 3, full: 10}
recompute: 20 trials
profiles:
  smoke: {sweep: {faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms], assumption: [base, living]}}
measure: [false_positives, false_positives_at_healthy, own_verdicts_at_healthy, messages_sent, bytes_sent]
tables:
  - name: assumptions
    title: False positives per trial under other assumptions about the agents
    caption: Means over twelve configurations with 16 slow members. FP counts false positives reported by any member, and FP− those reported by healthy members.
    rows: [config, assumption]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: "FP, % of the model's", value: '100 * mean(false_positives) / mean(baseline(false_positives, {assumption: base}))', digits: 0, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: "FP−, own timeouts", value: mean(own_verdicts_at_healthy), digits: 2, interval: true}
      - {label: Messages, unit: thousands, value: mean(messages_sent) / 1000, digits: 0}
claims:
  - id: holds
    statement: "Under every variant, Lifeguard has at most 10% of SWIM's false positives"
    location: our question
    published: 10
    known: expected
    measured: 'max(100 * mean(by(where(false_positives, {config: lifeguard}), "assumption")) / mean(by(where(false_positives, {config: swim}), "assumption")))'
    kind: at_most
    unit: "% of SWIM"

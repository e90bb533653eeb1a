id: lifeguard2018/assumptions
version: 2
title: How much the assumed parameters matter
source: {paper: lifeguard2018, table: IV}
question: Does the result depend on what the paper does not say?
method: |
  SWIM and Lifeguard with 24 slow members and one assumption changed at a time: the size of members' metadata, which decides how many updates
  fit a datagram; the latency of the network; push/pull counting suspicions as confirmations; and Lifeguard as memberlist has it, not as the paper's text does. The paper says
  everything else that version 1 varied.
worlds: [simulation]
system:
  protocol: swim
  preset: deployed
  await_fallback: false
  count_dead: false
  largest_first: false
  members: 128
  suspicion_mult: 5
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 107, payload_bytes: 130}
  keep_pace: false
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 24, blocked: 2048ms, normal: 64ms, for: 105s, whole_blocks: true}}]
run: {warmup: 15s}
sweep:
  anomaly:
    - {name: short, label: "2 s of every 2.06 s"}
    - {name: long, label: "33 s of every 34 s", set: {faults.0.slow.blocked: 32768ms, faults.0.slow.normal: 1024ms}}
  assumption:
    - {name: base, label: as in lifeguard2018/interval}
    - {name: meta0, label: no metadata, set: {system.wire.meta_bytes: 0}}
    - {name: meta66, label: "66 bytes of metadata, as Consul 0.6", set: {system.wire.meta_bytes: 66}}
    - {name: meta300, label: 300 bytes of metadata, set: {system.wire.meta_bytes: 300}}
    - {name: latency10, label: latency 5 to 15 ms, set: {network.latency: {uniform: [5ms, 15ms]}}}
    - {name: own_probes, label: push/pull confirms nothing, set: {system.push_pull_confirms: false}}
    - {name: memberlist, label: Lifeguard as memberlist has it, set: {system.keep_pace: true, system.lifeguard.s: 7, system.lifeguard.every_nack: true, system.lifeguard.nacks_excuse: true, system.lifeguard.keep_timeout: true, system.lifeguard.nack_share: 1.0}}
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 4, full: 8}
profiles:
  smoke: {sweep: {assumption: [base, meta0], anomaly: [short]}}
  standard: {sweep: {assumption: [base, meta0, meta300, latency10, own_probes, memberlist]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
tables:
  - name: assumptions
    title: False positives under changed assumptions, a trial, over two lengths of block
    rows: [assumption, config]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: "FP, % of SWIM", value: '100 * sum(false_positives) / sum(baseline(false_positives, {config: swim}))', digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: Bytes a message, value: sum(bytes_sent) / sum(messages_sent), digits: 0}
claims:
  - id: holds
    statement: Whatever the paper leaves open, Lifeguard prevents at least 90 % of SWIM's false positives
    location: extends table IV
    published: 10
    known: expected
    measured: 'max(100 * sum(where(false_positives, {config: lifeguard, assumption: base})) / sum(where(false_positives, {config: swim, assumption: base})), 100 * sum(where(false_positives, {config: lifeguard, assumption: meta0})) / sum(where(false_positives, {config: swim, assumption: meta0})), 100 * sum(where(false_positives, {config: lifeguard, assumption: meta300})) / sum(where(false_positives, {config: swim, assumption: meta300})), 100 * sum(where(false_positives, {config: lifeguard, assumption: latency10})) / sum(where(false_positives, {config: swim, assumption: latency10})), 100 * sum(where(false_positives, {config: lifeguard, assumption: memberlist})) / sum(where(false_positives, {config: swim, assumption: memberlist})))'
    kind: at_most
    unit: "% of SWIM"
    finding: >-
      For these two lengths of block, Lifeguard leaves a larger share than for the paper's whole grid. Push/pull confirms all of these suspicions: if it confirms nothing, none are left.

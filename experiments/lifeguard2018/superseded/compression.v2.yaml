id: lifeguard2018/compression
version: 2
title: Bytes before and after compression
source: {paper: lifeguard2018, table: VI}
question: How much does compression save, and does a sample of the datagrams tell the compressed bytes?
method: |
  Four cells of lifeguard2018/interval. The same trials count their bytes in three ways: with one datagram in 128 of each shape compressed, as that experiment does; with
  every datagram compressed; and without compression.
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
  faults.0.slow.blocked: [2048ms, 32768ms]
  faults.0.slow.normal: [1ms, 4096ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
  bytes:
    - {name: sampled, label: "compressed, from a sample"}
    - {name: exact, label: "compressed", set: {system.wire.compress_every: 0}}
    - {name: plain, label: "not compressed", set: {system.wire.compress: false, system.wire.compress_every: 0}}
trials: {smoke: 1, standard: 3, full: 3}
recompute: 4 trials
profiles:
  smoke: {sweep: {faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [1ms], config: [swim]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
tables:
  - name: compression
    title: Bytes of a message
    rows: [config, bytes]
    columns:
      - {label: Bytes a message, value: sum(bytes_sent) / sum(messages_sent), digits: 1, interval: true}
claims:
  - id: sample-suffices
    statement: "The sample gives the compressed bytes within 0.5 %"
    location: our question
    published: 100
    known: expected
    measured: '100 * mean(where(bytes_sent, {bytes: sampled})) / mean(where(bytes_sent, {bytes: exact}))'
    kind: absolute
    tolerance: 0.5
    unit: "% of the exact sum"

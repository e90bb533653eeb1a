id: lifeguard2018/recommended
version: 1
title: The recommended configuration compared with memberlist's, with slow members and with loss
source: {paper: lifeguard2018, section: V}
question: Is swimlab's recommended configuration better than memberlist's defaults?
method: |
  We run 64 members with Lifeguard, using either memberlist's defaults (the deployed preset) or swim.Recommended and
  lifeguard.Recommended. In the first scenario, 16 members alternate between 16 s blocks and 64 ms gaps for a minute, as in the
  paper's Interval experiment. In the second, 25% of packets are lost and one member crashes.
worlds: [simulation]
system: {protocol: swim, preset: deployed, members: 64, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}, lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 16, blocked: 16384ms, normal: 64ms, for: 60s}}]
run: {warmup: 15s, duration: 75s}
sweep:
  preset:
    - {name: deployed, label: as deployed, style: swim}
    - {name: recommended, label: recommended, style: lifeguard, set: {system.preset: recommended}}
  trouble:
    - {name: slow, label: 16 slow members}
    - {name: loss, label: "25 % loss, one crash", set: {faults.0: {at: 15s, crash: {members: 1}}, network.loss: 25%}}
trials: {smoke: 2, standard: 40, full: 400}
measure: [false_positives, false_positives_at_healthy, removal, messages_sent, bytes_sent]
tables:
  - name: recommended
    title: False positives, detection and load per trial, by configuration
    rows: [trouble, preset]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: Removed everywhere after, value: median(removal), digits: 1}
      - {label: Messages, value: mean(messages_sent), digits: 0}
      - {label: Bytes, value: mean(bytes_sent), digits: 0}
claims:
  - id: fewer-false-positives
    statement: With slow members, the recommended configuration has fewer false positives than memberlist's own
    location: the library at v0.7.0
    known: expected
    published: 100
    measured: '100 * mean(where(false_positives, {preset: recommended, trouble: slow})) / mean(where(false_positives, {preset: deployed, trouble: slow}))'
    kind: at_most
    unit: "% of deployed"
  - id: as-fast
    statement: At 25% packet loss, the recommended configuration takes at most 25% longer to remove a crashed member everywhere
    location: the library at v0.7.0
    known: expected
    published: 125
    measured: '100 * median(where(removal, {preset: recommended, trouble: loss})) / median(where(removal, {preset: deployed, trouble: loss}))'
    kind: at_most
    unit: "% of deployed"

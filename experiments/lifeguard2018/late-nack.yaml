id: lifeguard2018/late-nack
version: 1
title: What a late nack costs
source: {paper: lifeguard2018, section: IV-A}
question: memberlist's nacks arrive too late for a prober with a local health score of 0. How much harm does that do?
method: |
  Indirect probers send their nack after 50%, 80% (the paper), or 100% (memberlist) of the ping timeout. At 100%, a request made
  at 500 ms gets its nack just after the 1 s period ends. A failed probe then counts three missed nacks, unless a raised health
  score has lengthened the period.

  In the first scenario, one member of a healthy cluster crashes. We average the others' local health scores over 15 s, during
  which they should stay at 0. In the second, 24 members are slow, and we count false positives. We know of no published results
  to compare with.
worlds: [simulation]
system: {protocol: swim, preset: deployed, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}, lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 24, blocked: 2048ms, normal: 64ms, for: 120s}}]
run: {warmup: 15s, duration: 135s}
sweep:
  system.lifeguard.nack_share: [0.5, 0.8, 1.0]
  anomaly:
    - {name: crash, label: one crash, set: {faults.0: {at: 15s, crash: {members: 1}}, run.duration: 30s}}
    - {name: short, label: "24 slow, 2 s of every 2.06 s"}
    - {name: long, label: "24 slow, 33 s of every 34 s", set: {faults.0: {at: 15s, slow: {members: 24, blocked: 32768ms, normal: 1024ms, for: 120s}}}}
trials: {smoke: 1, standard: 10, full: 100}
profiles:
  smoke: {sweep: {system.lifeguard.nack_share: [0.8, 1.0], anomaly: [crash]}}
  standard: {sweep: {anomaly: [crash, long]}}
measure: [health_score, false_positives, false_positives_at_healthy, first_detection_s]
figures:
  - name: late-nack
    title: Local health scores of healthy members after one crash
    caption: The score ranges from 0 to 7.
    x: nack_share
    y: [{label: mean health score, value: health_score, style: lifeguard}]
    where: {anomaly: crash}
    statistic: mean
    show: [interval]
    x_axis: {label: When the nack is sent, unit: share of the ping timeout, min: 0.4, max: 1.1}
    y_axis: {label: Mean health score, min: 0}
tables:
  - name: late-nack
    title: Local health scores and false positives, by nack timing
    rows: [anomaly, nack_share]
    columns:
      - {label: Health score, value: mean(health_score), digits: 3, interval: true}
      - {label: FP, value: mean(false_positives), digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
claims:
  - id: healthy-doubt
    statement: After one crash, healthy members raise their local health scores if nacks are sent at 100% of the timeout, but not at 80%
    location: derived from the protocol and memberlist's code
    published: late > early
    known: expected
    measured: '[mean(where(health_score, {anomaly: crash, nack_share: 0.8})), mean(where(health_score, {anomaly: crash, nack_share: 1.0}))]'
    kind: order
    order: rising

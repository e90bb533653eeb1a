version: 1
title: How often φ accrual is wrong when heartbeats are lost
source: {paper: hayashibara2004}
question: Does a higher threshold still make mistakes ten times rarer if 0.4% of heartbeats are lost?
method: |
  This repeats detectors/phi at the loss rate that the paper measured between Switzerland and Japan. It isn't a replication, so
  no claim compares the results: the paper's losses were bursty, ours are independent, and we don't have its delays. The
  published values are the mistakes per second in Figure 8 of report IS-RR-2004-010, multiplied by the 103.5 ms heartbeat
  interval.
worlds: [simulation]
system: {protocol: heartbeat, members: 2, protocol_period: 100ms, phi: 1, window: 1000}
network: {latency: {normal: [50ms, 7071us]}, loss: 0.004}
run: {duration: 1000s}
sweep:
  phi: [1, 2, 4, 8, 12, 16]
trials: {smoke: 1, standard: 20, full: 200}
measure: [false_positives, messages_sent]
tables:
  - name: phi-loss
    title: Wrong suspicions of φ accrual under packet loss
    caption: The network loses 0.4% of the packets.
    rows: [phi]
    columns:
      - {label: Simulated, value: 100 * sum(false_positives) / sum(messages_sent), unit: "% of heartbeats", digits: 3, interval: true}
      - label: The paper's real link
        published: [[1, 0.90], [2, 0.52], [4, 0.34], [8, 0.23], [12, 0.038], [16, 0.011]]
        known: digitised
        digits: 3
    notes: ["This isn't a replication, because the paper's link had different delays and bursty losses."]
values:
  - {id: wrong, value: '100 * sum(by(false_positives, "phi")) / sum(by(messages_sent, "phi"))', unit: "%", digits: 3}
claims:
  - id: each-loss
    statement: At thresholds of 4 and 8, mistakes are as frequent as lost heartbeats, and do not fall with 10^−φ
    location: our expectation, because one loss makes a gap of about eight standard deviations
    published: [0.4, 0.4]
    known: expected
    measured: >-
      100 * sum(by(where(false_positives, {phi: [4, 8]}), "phi")) / sum(by(where(messages_sent, {phi: [4, 8]}), "phi"))
    kind: relative
    tolerance: 20%
    unit: "%"
    digits: 3

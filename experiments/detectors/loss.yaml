id: detectors/loss
version: 1
title: False positives of SWIM and all-to-all heartbeats under packet loss
source: {paper: swim2002, section: 1}
question: How many healthy members are declared dead when packets are lost?
method: |
  The network drops 10% of packets, and no member crashes. Heartbeats time out after 4.5 periods, which takes four consecutive
  losses after a successful heartbeat. At loss rate q, this has probability (1 − q)q⁴ per period, and can happen in 100 of the
  104 periods.

  A SWIM probe fails only if the direct and indirect pings all go unanswered. The suspect can then refute the suspicion until it
  times out.
worlds: [simulation]
system: {protocol: swim, members: 32}
network: {latency: {uniform: [200us, 800us]}, loss: 10%}
run: {duration: 208s}
sweep:
  detector:
    - {name: swim, label: SWIM, style: swim}
    - {name: heartbeat, label: all-to-all heartbeat, style: heartbeat, set: {system.protocol: heartbeat}}
trials: {smoke: 4, standard: 100, full: 1000}
measure: [false_positives, sent_mean]
tables:
  - name: loss
    title: Healthy members declared dead under packet loss
    caption: The network loses 10% of the packets.
    rows: [detector]
    columns:
      - {label: False positives, value: mean(false_positives), unit: a trial, digits: 2, interval: true}
      - {label: Messages sent, value: mean(sent_mean), unit: messages a period, digits: 2}
claims:
  - id: heartbeat
    statement: With heartbeats, each member has a false positive about each other one with probability (1 − q)q⁴ per period
    location: derived from the timeout (timeout_mult)
    known: expected
    expect: "32 * 31 * 100 * 0.9 * 0.1^4"
    measured: 'mean(where(false_positives, {detector: heartbeat}))'
    kind: relative
    tolerance: 10%
    unit: false positives
    digits: 2

# Superseded. It was written before we knew the paper's set-up; assumptions.yaml has that.
id: lifeguard2018/assumptions
version: 1
title: How much the assumed parameters matter
source: {paper: lifeguard2018, table: IV}
question: Parameters of the interval experiment that the paper does not confirm, or that this version guesses. Does the result hang on them?
method: |
  SWIM and Lifeguard under 24 slow members, one assumption changed at a time: the size of members' metadata, which decides how much
  news fits a datagram, the latency of the network, how long the anomaly lasts, the size of the group, whether the retry over a stream is on,
  and Lifeguard and SWIM as the paper's text has them instead of as deployed. Full runs 8 seeds, twice standard's:
  the assumptions that matter change the count severalfold.
worlds: [simulation]
system: {protocol: swim, preset: deployed, await_fallback: false, count_dead: false, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 24, blocked: 2048ms, normal: 64ms, for: 120s}}]
run: {warmup: 15s, duration: 135s}
sweep:
  anomaly:
    - {name: short, label: "24 slow, 2 s of every 2.06 s", set: {faults.0: {at: 15s, slow: {members: 24, blocked: 2048ms, normal: 64ms, for: 120s}}}}
    - {name: medium, label: "24 slow, 16 s of every 17 s", set: {faults.0: {at: 15s, slow: {members: 24, blocked: 16384ms, normal: 1024ms, for: 120s}}}}
    - {name: long, label: "24 slow, 33 s of every 34 s", set: {faults.0: {at: 15s, slow: {members: 24, blocked: 32768ms, normal: 1024ms, for: 120s}}}}
  assumption:
    - {name: base, label: as in lifeguard2018/interval}
    - {name: meta0, label: no metadata, set: {system.wire.meta_bytes: 0}}
    - {name: meta300, label: 300 bytes of metadata, set: {system.wire.meta_bytes: 300}}
    - {name: latency10, label: latency 5 to 15 ms, set: {network.latency: {uniform: [5ms, 15ms]}}}
    - {name: long, label: 300 s instead of 120, set: {faults.0.slow.for: 300s, run.duration: 315s}}
    - {name: no_stream, label: no retry over a stream, set: {system.stream_fallback: false}}
    - {name: no_laundering, label: no laundering, set: {system.push_pull_confirms: false}}
    - {name: paper_lifeguard, label: Lifeguard as in the paper's text, set: {system.keep_pace: false, system.lifeguard.s: 8, system.lifeguard.every_nack: false, system.lifeguard.nacks_excuse: false, system.lifeguard.keep_timeout: false, system.lifeguard.nack_share: 0.8}}
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 4, full: 8}
profiles:
  smoke: {sweep: {assumption: [base, meta0], anomaly: [short]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
tables:
  - name: assumptions
    title: False positives under changed assumptions, a trial, over three lengths of block
    rows: [assumption, config]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: "FP, % of SWIM", value: '100 * sum(false_positives) / sum(baseline(false_positives, {config: swim}))', digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: Bytes a message, value: sum(bytes_sent) / sum(messages_sent), digits: 0}
claims:
  - id: holds
    statement: Under each of these assumptions Lifeguard avoids at least nine in ten false positives of SWIM
    location: extends table IV
    published: 10
    known: expected
    measured: 'max(100 * sum(where(false_positives, {config: lifeguard, assumption: base})) / sum(where(false_positives, {config: swim, assumption: base})), 100 * sum(where(false_positives, {config: lifeguard, assumption: meta0})) / sum(where(false_positives, {config: swim, assumption: meta0})), 100 * sum(where(false_positives, {config: lifeguard, assumption: meta300})) / sum(where(false_positives, {config: swim, assumption: meta300})), 100 * sum(where(false_positives, {config: lifeguard, assumption: latency10})) / sum(where(false_positives, {config: swim, assumption: latency10})), 100 * sum(where(false_positives, {config: lifeguard, assumption: paper_lifeguard})) / sum(where(false_positives, {config: swim, assumption: paper_lifeguard})))'
    kind: at_most
    unit: "% of SWIM"
    finding: >-
      As in the paper's text (S of 8, nacks at 80 % of the time-out, the paper's scores) it leaves a fifth. With 300 bytes of metadata, or a latency of 5 to 15 ms, it avoids a little less than asked, and without metadata there are so few false positives that a share
      means little. What remains comes from laundered suspicions: the row without laundering has none. Among the assumptions
      the size of metadata moves the numbers most, by two orders of magnitude, and Lifeguard's share of them little. Shares are larger here than in
      lifeguard2018/interval, because the three lengths of block are among those that leave Lifeguard most.

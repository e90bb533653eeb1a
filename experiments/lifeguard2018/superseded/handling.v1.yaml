# Superseded. It was written before we knew the paper's set-up; handling.yaml has that.
id: lifeguard2018/handling
version: 1
title: What it does that reading a message takes time
source: {paper: lifeguard2018, figure: 2}
question: A slow member that is let through for a moment does not get to read all that waits. Is that why the published false positives grow more slowly with the number of slow members than ours?
method: |
  A part of the interval experiment's grid, with 4 and with 32 slow members that take 0, 20, 100 or 300 µs to handle a message, one
  after the other, while their timers go on. In lifeguard2018/interval handling takes no time. The published agents were 128
  Consul agents on one machine; what a message took them is not known. Unmodified memberlist in virtual
  time (internal/peer), where handling takes no time either, grows as the first row does. Full runs four seeds, enough for the
  question: a growth that halves or does not, in sums over twelve cells.
worlds: [simulation]
system: {protocol: swim, preset: deployed, await_fallback: false, count_dead: false, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 4, blocked: 2048ms, normal: 1ms, per_message: 0s, for: 120s}}]
run: {warmup: 15s, duration: 135s}
sweep:
  faults.0.slow.per_message: [0s, 20us, 100us, 300us]
  faults.0.slow.members: [4, 32]
  faults.0.slow.blocked: [2048ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 16ms, 64ms, 1024ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 1, full: 2}
profiles:
  smoke: {sweep: {faults.0.slow.per_message: [0s, 100us], faults.0.slow.blocked: [2048ms], faults.0.slow.normal: [1ms]}}
measure: [false_positives, false_positives_at_healthy]
tables:
  - name: handling
    title: False positives by the time that a slow member takes to handle a message, sums over a part of the grid
    rows: [per_message, config]
    columns:
      - {label: "FP, 4 slow", value: 'sum(where(false_positives, {members: 4}))', digits: 0}
      - {label: "FP, 32 slow", value: 'sum(where(false_positives, {members: 32}))', digits: 0}
      - {label: Growth, unit: times, value: 'sum(where(false_positives, {members: 32})) / max(1, sum(where(false_positives, {members: 4})))', digits: 1}
      - {label: "FP, % of SWIM", value: '100 * sum(false_positives) / max(1, sum(baseline(false_positives, {config: swim})))', digits: 2}
      - {label: FP−, value: sum(false_positives_at_healthy), digits: 0}
claims:
  - id: growth-falls
    statement: With 100 µs a message, SWIM's false positives grow less than half as much from 4 to 32 slow members as with none, towards the 13.9 published
    location: extends figure 2
    published: 50
    known: expected
    measured: '100 * (sum(where(false_positives, {config: swim, per_message: 100us, members: 32})) / max(1, sum(where(false_positives, {config: swim, per_message: 100us, members: 4})))) / (sum(where(false_positives, {config: swim, per_message: 0s, members: 32})) / max(1, sum(where(false_positives, {config: swim, per_message: 0s, members: 4}))))'
    kind: at_most
    unit: "% of the growth without"
  - id: lifeguard-holds
    statement: Lifeguard avoids at least nine in ten of SWIM's false positives however long a message takes
    location: extends table IV
    published: 10
    known: expected
    measured: 'max(100 * sum(where(false_positives, {config: lifeguard, per_message: 0s})) / sum(where(false_positives, {config: swim, per_message: 0s})), 100 * sum(where(false_positives, {config: lifeguard, per_message: 100us})) / sum(where(false_positives, {config: swim, per_message: 100us})), 100 * sum(where(false_positives, {config: lifeguard, per_message: 300us})) / sum(where(false_positives, {config: swim, per_message: 300us})))'
    kind: at_most
    unit: "% of SWIM"

id: lifeguard2018/bursts
version: 1
title: Bursts by gap length and by how long an overdue probe waits
source: {paper: lifeguard2018, table: "IV and VII"}
question: How much do the false positives that healthy members report depend on a wait that the paper doesn't give?
method: |
  Most of the false positives that healthy members report in lifeguard2018/interval come in rare bursts. A burst needs a slow
  member to raise a suspicion just before its next stall, so that no healthy member hears of it. A probe whose deadline passed
  during a stall (an overdue probe) raises its suspicion after waiting for a TCP connection, so the length of that wait should
  decide which gaps between stalls have bursts.

  We vary the wait (dial_wait) in three configurations of lifeguard2018/interval, with SWIM, 32 slow members, and 16 s stalls.
  With 10s, a probe waits until the whole backlog is read, as it does in the scored model.

  We chose these configurations and the claim after seeing results, so they don't affect the outcomes of Tables IV and VII.
  These trials use fresh seeds, which were fixed in advance together with the claim and its control.
worlds: [simulation]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  reconnect_interval: 30s
  keep_pace: true
  wire: {codec: memberlist, contents: consul-0.8}
network: {latency: {uniform: [100us, 500us]}}
faults:
  - at: 15s
    slow: {members: 32, blocked: 16384ms, normal: 1s, for: 105s, whole_blocks: true,
           per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, per_core: 8, backlog: 250, dial_wait: 10s}
run: {warmup: 15s, seed_by_faults: true, seed_offset: 10000}
sweep:
  faults.0.slow.dial_wait: [2ms, 10ms, 25ms, 10s]
  faults.0.slow.normal: [4ms, 16ms, 64ms]
trials: {smoke: 1, standard: 20, full: 20}
recompute: 1 repetition
profiles:
  smoke: {sweep: {faults.0.slow.dial_wait: [2ms, 10ms], faults.0.slow.normal: [4ms]}}
measure: [false_positives_at_healthy]
tables:
  - name: bursts
    title: False positives reported by healthy members per trial, by wait and gap length
    rows: [dial_wait, normal]
    columns:
      - {label: Mean, value: mean(false_positives_at_healthy), digits: 1, interval: true}
values:
  - {id: wait-2ms, value: 'mean(where(false_positives_at_healthy, {dial_wait: 2ms, normal: 4ms}))', digits: 0}
  - {id: wait-10ms, value: 'mean(where(false_positives_at_healthy, {dial_wait: 10ms, normal: 4ms}))', digits: 1}
  - {id: wait-10ms-next-gap, value: 'mean(where(false_positives_at_healthy, {dial_wait: 10ms, normal: 16ms}))', digits: 0}
claims:
  - id: sensitive
    statement: With 4 ms gaps, healthy members report at most 10% as many false positives with a 10 ms wait as with a 2 ms wait
    location: our question
    published: 10
    known: expected
    measured: >-
      100 * mean(where(false_positives_at_healthy, {dial_wait: 10ms, normal: 4ms}))
      / mean(where(false_positives_at_healthy, {dial_wait: 2ms, normal: 4ms}))
    kind: at_most
    unit: "%"
controls:
  - name: no-wait
    change: overdue probes don't wait for a connection
    set: {system.fallback_dial: 0s}
    sweep: {faults.0.slow.dial_wait: [2ms, 10ms], faults.0.slow.normal: [4ms]}
    trials: 20
    fails: [sensitive]
scorecard:
  - item: Table IV with other waits
    repeats: Table IV
    shows: A few milliseconds in an unpublished wait change the count for healthy members more than tenfold
    effect: [sensitive]
    quantities:
      - {name: "False positives reported by healthy members with a 10 ms wait, relative to 2 ms", claim: sensitive, digits: 2}
    setup: fitted
    note: We chose these configurations after seeing the results. They show that the count is sensitive, but not why the authors saw so few bursts.

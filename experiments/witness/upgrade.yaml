id: witness/upgrade
version: 1
title: Rolling upgrade from memberlist to Witnesses
source: {paper: witness}
question: Does a cluster stay intact during a rolling upgrade from unmodified memberlist to Witnesses?
method: |
  The cluster starts as 32 memberlist v0.7.0 processes. Every 2 s, we kill one and restart it 300 ms later with the same name
  and address, running either memberlist or swimlab with Witnesses. One member crashes permanently halfway through.

  Members use little CPU, so several trials ran at once, next to those of one other recording. The machine was otherwise idle,
  and the recording includes the load. We committed the configurations and claims in advance, but had seen these scenarios with
  another version of the algorithm.
worlds: [memberlist-mixed]
system:
  protocol: swim
  preset: witness
  members: 32
  mixed: [{members: 32, preset: deployed}]
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
faults:
  - {at: 1s, restart: {ids: [0], down: 300ms, same_name: true}}
  - {at: 3s, restart: {ids: [1], down: 300ms, same_name: true}}
  - {at: 5s, restart: {ids: [2], down: 300ms, same_name: true}}
  - {at: 7s, restart: {ids: [3], down: 300ms, same_name: true}}
  - {at: 9s, restart: {ids: [4], down: 300ms, same_name: true}}
  - {at: 11s, restart: {ids: [5], down: 300ms, same_name: true}}
  - {at: 13s, restart: {ids: [6], down: 300ms, same_name: true}}
  - {at: 15s, restart: {ids: [7], down: 300ms, same_name: true}}
  - {at: 17s, restart: {ids: [8], down: 300ms, same_name: true}}
  - {at: 19s, restart: {ids: [9], down: 300ms, same_name: true}}
  - {at: 21s, restart: {ids: [10], down: 300ms, same_name: true}}
  - {at: 23s, restart: {ids: [11], down: 300ms, same_name: true}}
  - {at: 25s, restart: {ids: [12], down: 300ms, same_name: true}}
  - {at: 27s, restart: {ids: [13], down: 300ms, same_name: true}}
  - {at: 29s, restart: {ids: [14], down: 300ms, same_name: true}}
  - {at: 31s, restart: {ids: [15], down: 300ms, same_name: true}}
  - {at: 33s, restart: {ids: [16], down: 300ms, same_name: true}}
  - {at: 35s, restart: {ids: [17], down: 300ms, same_name: true}}
  - {at: 37s, restart: {ids: [18], down: 300ms, same_name: true}}
  - {at: 39s, restart: {ids: [19], down: 300ms, same_name: true}}
  - {at: 41s, restart: {ids: [20], down: 300ms, same_name: true}}
  - {at: 43s, restart: {ids: [21], down: 300ms, same_name: true}}
  - {at: 45s, restart: {ids: [22], down: 300ms, same_name: true}}
  - {at: 47s, restart: {ids: [23], down: 300ms, same_name: true}}
  - {at: 49s, restart: {ids: [24], down: 300ms, same_name: true}}
  - {at: 51s, restart: {ids: [25], down: 300ms, same_name: true}}
  - {at: 53s, restart: {ids: [26], down: 300ms, same_name: true}}
  - {at: 55s, restart: {ids: [27], down: 300ms, same_name: true}}
  - {at: 57s, restart: {ids: [28], down: 300ms, same_name: true}}
  - {at: 59s, restart: {ids: [29], down: 300ms, same_name: true}}
  - {at: 61s, restart: {ids: [30], down: 300ms, same_name: true}}
  - {at: 30s, crash: {ids: [31]}}
run: {duration: 110s}
sweep:
  to:
    - {name: memberlist, label: memberlist again, style: memberlist, set: {system.preset: deployed}}
    - {name: witness, label: witnesses}
trials: {smoke: 1, standard: 5, full: 5}
measure: [false_positives, verdicts_on_impaired, verdict_s, agreement]
tables:
  - name: upgrade
    title: A restart of every member, per trial
    rows: [to]
    columns:
      - {label: Restarted members declared dead, value: mean(verdicts_on_impaired), digits: 1}
      - {label: Time to declare the crash, value: median(verdict_s), unit: s, digits: 2}
      - {label: Trials that end in agreement, value: count(agreement), digits: 0}
values:
  - {id: verdicts-memberlist, value: 'sum(where(verdicts_on_impaired, {to: memberlist}))', digits: 0}
  - {id: verdicts-witness, value: 'sum(where(verdicts_on_impaired, {to: witness}))', digits: 0}
claims:
  - id: whole
    statement: After each of five upgrades, all members list exactly the running ones
    location: our aim
    known: expected
    published: 5
    measured: 'count(where(agreement, {to: witness}))'
    kind: exact

id: witness/larger-beta
version: 1
title: A larger β in unmodified memberlist
source: {paper: witness}
question: What does an operator gain by raising SuspicionMaxTimeoutMult, and what does it cost?
method: |
  memberlist always expects α − 2 confirmations, so it can't use most of the benchmark suite's baseline settings. It can keep α
  = 4 and raise β (SuspicionMaxTimeoutMult). We run the unmodified library in virtual time with 48 members, in three scenarios.
  Three members crash during each of the first two. We chose the scenarios and checks after seeing four trials with β = 6 and
  30.
worlds: [memberlist]
system:
  protocol: swim
  preset: deployed
  members: 48
  suspicion_mult: 4
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
run: {duration: 180s}
sweep:
  family:
    - name: blocked
      label: 12 blocked, 28 s at a time
      set:
        faults:
          - {at: 15s, slow: {members: 12, blocked: 28s, normal: 33ms, for: 120s}}
          - {at: {uniform: [30s, 60s]}, crash: {members: 3}}
    - name: rack
      label: 7 cut off for 65 s
      set:
        faults:
          - {at: 15s, partition: {members: 7, for: 65s}}
          - {at: {uniform: [30s, 60s]}, crash: {members: 3}}
    - name: most_crash
      label: 38 crash at once
      set:
        run.duration: 900s
        faults: [{at: 15s, crash: {members: 38}}]
  system.lifeguard.beta: [6, 30, 60]
trials: {smoke: 1, standard: 8, full: 8}
measure: [false_positives, verdict_s, healthy_removal_s, unremoved]
tables:
  - name: larger-beta
    columns:
      - {label: False positives, value: mean(false_positives), digits: 1, interval: true}
      - {label: "Declared dead, median", value: median(verdict_s), unit: s, digits: 1}
      - {label: "Removal, 95th percentile", value: 'quantile(healthy_removal_s, 0.95)', unit: s, digits: 1}
      - {label: Not removed, value: sum(unremoved), digits: 0}
values: # lists in the order of β
  - {id: fp-blocked, value: 'mean(by(where(false_positives, {family: blocked}), "beta"))', digits: 1}
  - {id: fp-rack, value: 'mean(by(where(false_positives, {family: rack}), "beta"))', digits: 0}
  - {id: verdict, value: 'median(by(where(verdict_s, {family: [blocked, rack]}), "beta"))', digits: 1}
  - {id: tail-most-crash, value: 'quantile(by(where(healthy_removal_s, {family: most_crash}), "beta"), 0.95)', digits: 0}
claims:
  - id: half
    statement: With β = 30, a partition causes at most half as many false positives as with the default
    location: our aim
    known: expected
    published: 50
    measured: '100 * mean(where(false_positives, {family: rack, beta: 30})) / mean(where(false_positives, {family: rack, beta: 6}))'
    kind: at_most
    unit: "% of the default"

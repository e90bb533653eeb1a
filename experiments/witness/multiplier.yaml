id: witness/multiplier
version: 1
title: The suspicion multiplier in unmodified memberlist
source: {paper: witness}
question: What happens if an operator lowers SuspicionMult to 2, or raises it to 6?
method: |
  memberlist expects α − 2 confirmations of a suspicion, where α is SuspicionMult. With α = 2 it expects none, which turns off
  the adaptive timeout. We run the unmodified library in virtual time, in the first scenario of witness/larger-beta: 12 of 48
  members are blocked for 28 s at a time, and three others crash. We wrote the check after seeing three trials per setting.
worlds: [memberlist]
system:
  protocol: swim
  preset: deployed
  members: 48
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults:
  - {at: 15s, slow: {members: 12, blocked: 28s, normal: 33ms, for: 120s}}
  - {at: {uniform: [30s, 60s]}, crash: {members: 3}}
run: {duration: 180s}
sweep:
  system.suspicion_mult: [2, 4, 6]
trials: {smoke: 1, standard: 8, full: 8}
measure: [false_positives, verdict_s]
tables:
  - name: multiplier
    columns:
      - {label: False positives, value: mean(false_positives), digits: 0, interval: true}
      - {label: "Declared dead, median", value: median(verdict_s), unit: s, digits: 1}
values: # lists in the order of α
  - {id: fp, value: 'mean(by(false_positives, "suspicion_mult"))', digits: 0}
  - {id: verdict, value: 'median(by(verdict_s, "suspicion_mult"))', digits: 1}
claims:
  - id: twice
    statement: A multiplier of 2 at least doubles the false positives of the default, 4
    location: our aim
    known: expected
    published: 2
    measured: 'mean(where(false_positives, {suspicion_mult: 2})) / mean(where(false_positives, {suspicion_mult: 4}))'
    kind: at_least
    unit: times

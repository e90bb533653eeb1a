id: witness/patient-processes
version: 1
title: Patience on real processes
source: {paper: witness}
question: Does Patience keep a real process from being declared dead while the operating system pauses it?
method: |
  Ten processes run on one machine with LAN settings. For 60 s, we pause two of them with SIGSTOP and SIGCONT, and kill a third.
  Stopped members run for about 2 s between pauses of 12 to 24 s. Starved members run for about 1 ms every 3 s. swimlab reads
  packets faster than memberlist, so the claims compare only swimlab's variants.

  The machine was otherwise idle. Members use little CPU, so several trials ran at once, and the recording includes the load. We
  committed the configurations and claims in advance, but had seen these scenarios with another version of the algorithm.
worlds: [memberlist-mixed]
system:
  protocol: swim
  preset: deployed
  members: 10
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
faults:
  - {at: 1s, cpu_exhaustion: {ids: [1, 2], run: {exponential: 2s}, stall: {uniform: [12s, 24s]}, for: 60s}}
  - {at: {uniform: [10s, 45s]}, crash: {ids: [9]}}
run: {warmup: 1s, duration: 70s}
sweep:
  fault:
    - {name: stopped, label: stopped}
    - {name: starved, label: starved, set: {faults.0.cpu_exhaustion.run: {exponential: 1ms}, faults.0.cpu_exhaustion.stall: {exponential: 3s}}}
  group:
    - {name: memberlist, label: memberlist, style: memberlist}
    - {name: lan, label: ours with Lifeguard, style: lifeguard, set: {system.preset: lan}}
    - {name: witness, label: ours with witnesses, set: {system.preset: witness}}
    - {name: patient, label: ours with patience, set: {system.preset: patient}}
trials: {smoke: 1, standard: 10, full: 10}
measure: [verdicts_on_impaired, false_positives, verdict_s, unremoved]
tables:
  - name: processes
    title: Results per trial with paused real processes
    caption: Of 10 processes, 2 are paused.
    rows: [fault, group]
    columns:
      - {label: Impaired members, value: mean(verdicts_on_impaired), digits: 0, interval: true}
      - {label: False positives, value: mean(false_positives), digits: 1, interval: true}
      - {label: "Declared dead, median", value: median(verdict_s), unit: s, digits: 1, interval: true}
    notes:
      - >-
        Patience doesn't help if the whole machine freezes, or if its queue of TCP connections fills up.
values: # lists in the order of the groups
  - {id: impaired-stopped, value: 'mean(by(where(verdicts_on_impaired, {fault: stopped}), "group"))', digits: 1}
  - {id: impaired-starved, value: 'mean(by(where(verdicts_on_impaired, {fault: starved}), "group"))', digits: 1}
  - {id: fp-stopped, value: 'sum(by(where(false_positives, {fault: stopped}), "group"))', digits: 0}
  - {id: fp-starved, value: 'sum(by(where(false_positives, {fault: starved}), "group"))', digits: 0}
  - {id: verdict-stopped, value: 'median(by(where(verdict_s, {fault: stopped}), "group"))', digits: 1}
  - {id: verdict-starved, value: 'median(by(where(verdict_s, {fault: starved}), "group"))', digits: 1}
claims:
  - id: tenth
    each: fault
    statement: "With Patience, {} members are declared dead at most 10% as often as with swimlab's Lifeguard"
    location: our aim
    known: expected
    published: {stopped: 10, starved: 10}
    measured: '100 * mean(where(verdicts_on_impaired, {fault: {}, group: patient})) / mean(where(verdicts_on_impaired, {fault: {}, group: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: process
    each: fault
    statement: "With {} members, the median time to declare a killed process dead is at most 15% longer"
    location: our aim
    known: expected
    published: {stopped: 115, starved: 115}
    measured: '100 * median(where(verdict_s, {fault: {}, group: patient})) / median(where(verdict_s, {fault: {}, group: lan}))'
    kind: at_most
    unit: "% of Lifeguard"

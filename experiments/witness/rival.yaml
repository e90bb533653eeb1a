id: witness/rival
extends: ideas/standard@3
version: 2
title: What beats a well-tuned Lifeguard?
source: {paper: witness}
question: Do Witnesses, Patience, or the roll call beat a tuned Lifeguard that is no slower and sends no more bytes?
method: |
  This is the confirmation run of the benchmark suite (ideas/standard). Its seeds, and so its fault times, durations and
  targets, weren't used to design an extension or to find the baseline. The kinds of scenario are the same. We committed the
  extensions' code, the variants, the checks and the seed offset before running it. After seeing the results, we strengthened
  the baseline with 16 settings from searches on other seeds, and with extra budget near the edge of its range, which affects
  only the roll call.

  Four variants add an extension to default Lifeguard. Two add Witnesses and Patience to tuned8, the best of the settings named
  tuned within the default's latency and traffic. Patience always runs together with Witnesses. Ratios compare geometric means
  of 1 + count, so they aren't frequencies.
run: {seed_offset: 20261228}
sweep:
  config:
    - {name: patient, label: Patience, extends: witness, set: {system.layers: [patience]}}
    - {name: rollcall, label: roll call, set: {system.layers: [rollcall]}}
    - {name: grace, label: roll call with grace, set: {system.layers: [{rollcall: {grace: 6}}]}}
    - {name: tuned_witness, label: tuned Witnesses, extends: tuned8, set: {system.witnesses: 3}}
    - {name: tuned_patient, label: tuned Patience, style: lha-suspicion, extends: tuned_witness, set: {system.layers: [patience]}}
values:
  # Ratios to the tuned baseline, at equal tail and equal mean removal time.
  - {id: false-witness, value: 'versus_rival(where(false_removals, {config: witness}), "tail")', digits: 2}
  - {id: false-mean-witness, value: 'versus_rival(where(false_removals, {config: witness}), "mean")', digits: 2}
  - {id: evictions-witness, value: 'versus_rival(where(evictions, {config: witness}), "tail")', digits: 2}
  - {id: evictions-mean-witness, value: 'versus_rival(where(evictions, {config: witness}), "mean")', digits: 2}
  - {id: absence-witness, value: 'versus_rival(where(absence_s, {config: witness}), "tail")', digits: 2}
  - {id: false-patient, value: 'versus_rival(where(false_removals, {config: patient}), "tail")', digits: 2}
  - {id: false-mean-patient, value: 'versus_rival(where(false_removals, {config: patient}), "mean")', digits: 2}
  - {id: evictions-patient, value: 'versus_rival(where(evictions, {config: patient}), "tail")', digits: 2}
  - {id: evictions-mean-patient, value: 'versus_rival(where(evictions, {config: patient}), "mean")', digits: 2}
  - {id: absence-patient, value: 'versus_rival(where(absence_s, {config: patient}), "tail")', digits: 2}
  - {id: false-rollcall, value: 'versus_rival(where(false_removals, {config: rollcall}), "tail")', digits: 2}
  - {id: false-mean-rollcall, value: 'versus_rival(where(false_removals, {config: rollcall}), "mean")', digits: 2}
  - {id: evictions-rollcall, value: 'versus_rival(where(evictions, {config: rollcall}), "tail")', digits: 2}
  - {id: evictions-mean-rollcall, value: 'versus_rival(where(evictions, {config: rollcall}), "mean")', digits: 2}
  - {id: absence-rollcall, value: 'versus_rival(where(absence_s, {config: rollcall}), "tail")', digits: 2}
  - {id: false-grace, value: 'versus_rival(where(false_removals, {config: grace}), "tail")', digits: 2}
  - {id: false-mean-grace, value: 'versus_rival(where(false_removals, {config: grace}), "mean")', digits: 2}
  - {id: evictions-grace, value: 'versus_rival(where(evictions, {config: grace}), "tail")', digits: 2}
  - {id: evictions-mean-grace, value: 'versus_rival(where(evictions, {config: grace}), "mean")', digits: 2}
  - {id: absence-grace, value: 'versus_rival(where(absence_s, {config: grace}), "tail")', digits: 2}
  - {id: false-tuned-witness, value: 'versus_rival(where(false_removals, {config: tuned_witness}), "tail")', digits: 2}
  - {id: false-mean-tuned-witness, value: 'versus_rival(where(false_removals, {config: tuned_witness}), "mean")', digits: 2}
  - {id: evictions-tuned-witness, value: 'versus_rival(where(evictions, {config: tuned_witness}), "tail")', digits: 2}
  - {id: evictions-mean-tuned-witness, value: 'versus_rival(where(evictions, {config: tuned_witness}), "mean")', digits: 2}
  - {id: absence-tuned-witness, value: 'versus_rival(where(absence_s, {config: tuned_witness}), "tail")', digits: 2}
  - {id: false-tuned-patient, value: 'versus_rival(where(false_removals, {config: tuned_patient}), "tail")', digits: 2}
  - {id: false-mean-tuned-patient, value: 'versus_rival(where(false_removals, {config: tuned_patient}), "mean")', digits: 2}
  - {id: evictions-tuned-patient, value: 'versus_rival(where(evictions, {config: tuned_patient}), "tail")', digits: 2}
  - {id: evictions-mean-tuned-patient, value: 'versus_rival(where(evictions, {config: tuned_patient}), "mean")', digits: 2}
  - {id: absence-tuned-patient, value: 'versus_rival(where(absence_s, {config: tuned_patient}), "tail")', digits: 2}
  # Ratios to default Lifeguard.
  - {id: false-default-tuned8, value: 'versus_default(where(false_removals, {config: tuned8}), "tail")', digits: 2}
  - {id: evictions-default-tuned8, value: 'versus_default(where(evictions, {config: tuned8}), "tail")', digits: 2}
  - {id: tail-tuned8, value: 'versus_default(where(healthy_removal_s, {config: tuned8}), "tail")', digits: 2}
  - {id: mean-tuned8, value: 'versus_default(where(healthy_removal_s, {config: tuned8}), "mean")', digits: 2}
  - {id: bytes-tuned8, value: 'versus_default(where(bytes_sent, {config: tuned8}), "tail")', digits: 2}
  - {id: false-default-witness, value: 'versus_default(where(false_removals, {config: witness}), "tail")', digits: 2}
  - {id: evictions-default-witness, value: 'versus_default(where(evictions, {config: witness}), "tail")', digits: 2}
  - {id: tail-witness, value: 'versus_default(where(healthy_removal_s, {config: witness}), "tail")', digits: 2}
  - {id: mean-witness, value: 'versus_default(where(healthy_removal_s, {config: witness}), "mean")', digits: 2}
  - {id: bytes-witness, value: 'versus_default(where(bytes_sent, {config: witness}), "tail")', digits: 2}
  - {id: false-default-patient, value: 'versus_default(where(false_removals, {config: patient}), "tail")', digits: 2}
  - {id: evictions-default-patient, value: 'versus_default(where(evictions, {config: patient}), "tail")', digits: 2}
  - {id: tail-patient, value: 'versus_default(where(healthy_removal_s, {config: patient}), "tail")', digits: 2}
  - {id: mean-patient, value: 'versus_default(where(healthy_removal_s, {config: patient}), "mean")', digits: 2}
  - {id: bytes-patient, value: 'versus_default(where(bytes_sent, {config: patient}), "tail")', digits: 2}
  - {id: false-default-rollcall, value: 'versus_default(where(false_removals, {config: rollcall}), "tail")', digits: 2}
  - {id: evictions-default-rollcall, value: 'versus_default(where(evictions, {config: rollcall}), "tail")', digits: 2}
  - {id: tail-rollcall, value: 'versus_default(where(healthy_removal_s, {config: rollcall}), "tail")', digits: 2}
  - {id: mean-rollcall, value: 'versus_default(where(healthy_removal_s, {config: rollcall}), "mean")', digits: 2}
  - {id: bytes-rollcall, value: 'versus_default(where(bytes_sent, {config: rollcall}), "tail")', digits: 2}
  - {id: false-default-grace, value: 'versus_default(where(false_removals, {config: grace}), "tail")', digits: 2}
  - {id: evictions-default-grace, value: 'versus_default(where(evictions, {config: grace}), "tail")', digits: 2}
  - {id: tail-grace, value: 'versus_default(where(healthy_removal_s, {config: grace}), "tail")', digits: 2}
  - {id: mean-grace, value: 'versus_default(where(healthy_removal_s, {config: grace}), "mean")', digits: 2}
  - {id: bytes-grace, value: 'versus_default(where(bytes_sent, {config: grace}), "tail")', digits: 2}
  - {id: false-default-tuned-witness, value: 'versus_default(where(false_removals, {config: tuned_witness}), "tail")', digits: 2}
  - {id: evictions-default-tuned-witness, value: 'versus_default(where(evictions, {config: tuned_witness}), "tail")', digits: 2}
  - {id: tail-tuned-witness, value: 'versus_default(where(healthy_removal_s, {config: tuned_witness}), "tail")', digits: 2}
  - {id: mean-tuned-witness, value: 'versus_default(where(healthy_removal_s, {config: tuned_witness}), "mean")', digits: 2}
  - {id: bytes-tuned-witness, value: 'versus_default(where(bytes_sent, {config: tuned_witness}), "tail")', digits: 2}
  - {id: false-default-tuned-patient, value: 'versus_default(where(false_removals, {config: tuned_patient}), "tail")', digits: 2}
  - {id: evictions-default-tuned-patient, value: 'versus_default(where(evictions, {config: tuned_patient}), "tail")', digits: 2}
  - {id: tail-tuned-patient, value: 'versus_default(where(healthy_removal_s, {config: tuned_patient}), "tail")', digits: 2}
  - {id: mean-tuned-patient, value: 'versus_default(where(healthy_removal_s, {config: tuned_patient}), "mean")', digits: 2}
  - {id: bytes-tuned-patient, value: 'versus_default(where(bytes_sent, {config: tuned_patient}), "tail")', digits: 2}
  # Chosen after the run: two settings of about the roll call's speed. The first is about as cheap, and the second isn't.
  - {id: false-default-refined1, value: 'versus_default(where(false_removals, {config: refined1}), "tail")', digits: 2}
  - {id: tail-refined1, value: 'versus_default(where(healthy_removal_s, {config: refined1}), "tail")', digits: 2}
  - {id: mean-refined1, value: 'versus_default(where(healthy_removal_s, {config: refined1}), "mean")', digits: 2}
  - {id: bytes-refined1, value: 'versus_default(where(bytes_sent, {config: refined1}), "tail")', digits: 2}
  - {id: false-default-refined2, value: 'versus_default(where(false_removals, {config: refined2}), "tail")', digits: 2}
  - {id: tail-refined2, value: 'versus_default(where(healthy_removal_s, {config: refined2}), "tail")', digits: 2}
  - {id: mean-refined2, value: 'versus_default(where(healthy_removal_s, {config: refined2}), "mean")', digits: 2}
  - {id: bytes-refined2, value: 'versus_default(where(bytes_sent, {config: refined2}), "tail")', digits: 2}
  # Plain counts and times, as lists: default Lifeguard, tuned8, and then the six extensions.
  - {id: false-per-trial, value: 'mean(by(where(false_removals, {config: [lifeguard, tuned8, witness, patient, rollcall, grace, tuned_witness, tuned_patient]}), "config"))', digits: 0}
  - {id: evictions-per-trial, value: 'mean(by(where(evictions, {config: [lifeguard, tuned8, witness, patient, rollcall, grace, tuned_witness, tuned_patient]}), "config"))', digits: 1}
  - {id: false-long-cut, value: 'mean(by(where(false_removals, {config: [lifeguard, tuned8, witness, patient, rollcall, grace, tuned_witness, tuned_patient], family: long_cut}), "config"))', digits: 0}
  - {id: detection, value: 'median(by(where(verdict_s, {config: [lifeguard, tuned8, witness, patient, rollcall, grace, tuned_witness, tuned_patient]}), "config"))', digits: 1}
  - {id: removal-most-crash, value: 'mean(by(where(healthy_removal_s, {config: [lifeguard, tuned8, witness, patient, rollcall, grace, tuned_witness, tuned_patient], family: most_crash}), "config"))', digits: 0}
  - {id: removal-lost-majority, value: 'mean(by(where(healthy_removal_s, {config: [lifeguard, tuned8, witness, patient, rollcall, grace, tuned_witness, tuned_patient], family: lost_majority}), "config"))', digits: 0}
  - {id: unremoved, value: 'sum(by(where(unremoved, {config: [lifeguard, tuned8, witness, patient, rollcall, grace, tuned_witness, tuned_patient]}), "config"))', digits: 0}
claims:
  - id: fewer
    each: config
    statement: "{}: a lower false removal score than tuned Lifeguard with the same tail removal time and traffic"
    location: our aim
    known: expected
    published: {witness: 1, patient: 1, rollcall: 1, grace: 1}
    measured: 'versus_rival(where(false_removals, {config: {}}), "tail")'
    kind: at_most
    digits: 2
  - id: steadier
    each: config
    statement: "{}: a lower eviction score than tuned Lifeguard with the same tail removal time and traffic"
    location: our aim
    known: expected
    published: {witness: 1, patient: 1, rollcall: 1, grace: 1}
    measured: 'versus_rival(where(evictions, {config: {}}), "tail")'
    kind: at_most
    digits: 2
  - id: tenth
    statement: "The roll call has at most a tenth of the tuned baseline's false removal score"
    location: our aim
    known: expected
    published: 0.1
    measured: 'versus_rival(where(false_removals, {config: rollcall}), "tail")'
    kind: at_most
    digits: 2
  - id: third
    statement: "The roll call removes a crashed member in at most a third of default Lifeguard's mean time"
    location: our aim
    known: expected
    published: 0.333
    measured: 'versus_default(where(healthy_removal_s, {config: rollcall}), "mean")'
    kind: at_most
    digits: 2

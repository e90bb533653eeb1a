id: witness/rival
extends: ideas/standard@2
version: 1
title: Witnesses and Patience compared with longer Lifeguard timeouts
source: {paper: witness}
question: Do Witnesses and Patience beat Lifeguard with timeouts that remove crashed members equally fast?
method: |
  This is the benchmark suite (ideas/standard) plus Patience, and two controls that only wait longer and must not win. We had
  seen all four variants in these scenarios with five other seeds before fixing the baseline, checks, and seeds. We also report
  ratios at equal mean removal time, in addition to the 95th percentile (the tail).

  The baseline tunes only α and β, so these results don't establish an advantage over a fully tuned Lifeguard. Ratios compare
  geometric means of 1 + count, so they aren't frequencies.
sweep:
  config:
    - {name: patient, label: with patience, extends: witness, set: {system.layers: [patience]}}
    - {name: beta30, label: β = 30, set: {system.lifeguard.beta: 30}}
    - {name: alpha8, label: α = 8, set: {system.suspicion_mult: 8}}
values:
  - {id: fp-witness, value: 'versus_rival(where(false_positives, {config: witness}), "tail")', digits: 2}
  - {id: flaps-witness, value: 'versus_rival(where(flaps, {config: witness}), "tail")', digits: 2}
  - {id: fp-mean-witness, value: 'versus_rival(where(false_positives, {config: witness}), "mean")', digits: 2}
  - {id: flaps-mean-witness, value: 'versus_rival(where(flaps, {config: witness}), "mean")', digits: 2}
  - {id: fp-default-witness, value: 'versus_default(where(false_positives, {config: witness}), "tail")', digits: 2}
  - {id: tail-witness, value: 'versus_default(where(healthy_removal_s, {config: witness}), "tail")', digits: 2}
  - {id: fp-patient, value: 'versus_rival(where(false_positives, {config: patient}), "tail")', digits: 2}
  - {id: flaps-patient, value: 'versus_rival(where(flaps, {config: patient}), "tail")', digits: 2}
  - {id: fp-mean-patient, value: 'versus_rival(where(false_positives, {config: patient}), "mean")', digits: 2}
  - {id: flaps-mean-patient, value: 'versus_rival(where(flaps, {config: patient}), "mean")', digits: 2}
  - {id: fp-default-patient, value: 'versus_default(where(false_positives, {config: patient}), "tail")', digits: 2}
  - {id: tail-patient, value: 'versus_default(where(healthy_removal_s, {config: patient}), "tail")', digits: 2}
  - {id: fp-beta30, value: 'versus_rival(where(false_positives, {config: beta30}), "tail")', digits: 2}
  - {id: flaps-beta30, value: 'versus_rival(where(flaps, {config: beta30}), "tail")', digits: 2}
  - {id: fp-mean-beta30, value: 'versus_rival(where(false_positives, {config: beta30}), "mean")', digits: 2}
  - {id: flaps-mean-beta30, value: 'versus_rival(where(flaps, {config: beta30}), "mean")', digits: 2}
  - {id: fp-default-beta30, value: 'versus_default(where(false_positives, {config: beta30}), "tail")', digits: 2}
  - {id: tail-beta30, value: 'versus_default(where(healthy_removal_s, {config: beta30}), "tail")', digits: 2}
  - {id: fp-alpha8, value: 'versus_rival(where(false_positives, {config: alpha8}), "tail")', digits: 2}
  - {id: flaps-alpha8, value: 'versus_rival(where(flaps, {config: alpha8}), "tail")', digits: 2}
  - {id: fp-mean-alpha8, value: 'versus_rival(where(false_positives, {config: alpha8}), "mean")', digits: 2}
  - {id: flaps-mean-alpha8, value: 'versus_rival(where(flaps, {config: alpha8}), "mean")', digits: 2}
  - {id: fp-default-alpha8, value: 'versus_default(where(false_positives, {config: alpha8}), "tail")', digits: 2}
  - {id: tail-alpha8, value: 'versus_default(where(healthy_removal_s, {config: alpha8}), "tail")', digits: 2}
claims:
  - id: fewer
    each: config
    statement: "{}: fewer false positives than Lifeguard with α and β set for the same tail removal time"
    location: our aim
    known: expected
    published: {witness: 1, patient: 1}
    measured: 'versus_rival(where(false_positives, {config: {}}), "tail")'
    kind: at_most
    digits: 2
  - id: steadier
    each: config
    statement: "{}: fewer flaps than Lifeguard with α and β set for the same tail removal time"
    location: our aim
    known: expected
    published: {witness: 1, patient: 1}
    measured: 'versus_rival(where(flaps, {config: {}}), "tail")'
    kind: at_most
    digits: 2

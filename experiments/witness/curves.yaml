id: witness/curves
version: 1
extends: witness/held-out
title: False positives against detection time, as Lifeguard's timeouts grow
question: Can longer timeouts match Witnesses at the same detection time?
method: |
  We use the scenarios and first 20 seeds of witness/held-out. Starting from the lan preset, one curve raises β (the maximum
  timeout), and the other raises α (the minimum). Each configuration has only 200 crashes, so we report the 95th percentile of
  removal time.
sweep:
  config:
    - {name: a4-b3, label: "α = 4, β = 3", set: {system.suspicion_mult: 4, system.lifeguard.beta: 3}}
    - {name: a4-b12, label: "α = 4, β = 12", set: {system.suspicion_mult: 4, system.lifeguard.beta: 12}}
    - {name: a4-b30, label: "α = 4, β = 30", set: {system.suspicion_mult: 4, system.lifeguard.beta: 30}}
    - {name: a4-b60, label: "α = 4, β = 60", set: {system.suspicion_mult: 4, system.lifeguard.beta: 60}}
    - {name: a6-b6, label: "α = 6, β = 6", set: {system.suspicion_mult: 6, system.lifeguard.beta: 6}}
    - {name: a8-b6, label: "α = 8, β = 6", set: {system.suspicion_mult: 8, system.lifeguard.beta: 6}}
    - {name: witness-a6, label: "witnesses, α = 6", set: {system.preset: witness, system.suspicion_mult: 6}}
trials: {smoke: 1, standard: 20, full: 100}
recompute: 5 trials
tables:
  - name: curves
    title: False positives and the time until all healthy members have removed a crashed member
    caption: The 95th percentile is only a lower bound if 5% of the crashes or more were never removed.
    rows: [family, config]
    columns:
      - {label: False positives, value: mean(false_positives), unit: per trial, digits: 2}
      - {label: "Removal, median", value: median(healthy_removal_s), unit: s, digits: 1}
      - {label: "Removal, 95th percentile", value: 'quantile(healthy_removal_s, 0.95)', unit: s, digits: 1}
      - {label: Never removed, value: 100 * mean(unremoved), unit: "% of crashes", digits: 1}
values: # lists in the order of the families
  - {id: fp-lan, value: 'mean(by(where(false_positives, {config: lan}), "family"))', digits: 2}
  - {id: tail-lan, value: 'quantile(by(where(healthy_removal_s, {config: lan}), "family"), 0.95)', digits: 1}
  - {id: fp-witness, value: 'mean(by(where(false_positives, {config: witness}), "family"))', digits: 2}
  - {id: tail-witness, value: 'quantile(by(where(healthy_removal_s, {config: witness}), "family"), 0.95)', digits: 1}
  - {id: fp-witness-a6, value: 'mean(by(where(false_positives, {config: witness-a6}), "family"))', digits: 2}
  - {id: tail-witness-a6, value: 'quantile(by(where(healthy_removal_s, {config: witness-a6}), "family"), 0.95)', digits: 1}
  - {id: fp-a4-b3, value: 'mean(by(where(false_positives, {config: a4-b3}), "family"))', digits: 2}
  - {id: tail-a4-b3, value: 'quantile(by(where(healthy_removal_s, {config: a4-b3}), "family"), 0.95)', digits: 1}
  - {id: fp-a4-b12, value: 'mean(by(where(false_positives, {config: a4-b12}), "family"))', digits: 2}
  - {id: tail-a4-b12, value: 'quantile(by(where(healthy_removal_s, {config: a4-b12}), "family"), 0.95)', digits: 1}
  - {id: fp-a4-b30, value: 'mean(by(where(false_positives, {config: a4-b30}), "family"))', digits: 2}
  - {id: tail-a4-b30, value: 'quantile(by(where(healthy_removal_s, {config: a4-b30}), "family"), 0.95)', digits: 1}
  - {id: fp-a4-b60, value: 'mean(by(where(false_positives, {config: a4-b60}), "family"))', digits: 2}
  - {id: tail-a4-b60, value: 'quantile(by(where(healthy_removal_s, {config: a4-b60}), "family"), 0.95)', digits: 1}
  - {id: fp-a6-b6, value: 'mean(by(where(false_positives, {config: a6-b6}), "family"))', digits: 2}
  - {id: tail-a6-b6, value: 'quantile(by(where(healthy_removal_s, {config: a6-b6}), "family"), 0.95)', digits: 1}
  - {id: fp-a8-b6, value: 'mean(by(where(false_positives, {config: a8-b6}), "family"))', digits: 2}
  - {id: tail-a8-b6, value: 'quantile(by(where(healthy_removal_s, {config: a8-b6}), "family"), 0.95)', digits: 1}

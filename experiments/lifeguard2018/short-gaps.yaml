id: lifeguard2018/short-gaps
version: 1
extends: lifeguard2018/tuning@4
title: Whether the cost of a message explains Lifeguard's excess of false positives
source: {paper: lifeguard2018, table: "IV and VII"}
question: Does the CPU cost per message explain why Lifeguard's false positives, relative to SWIM's, exceed the published values?
method: |
  Many of Lifeguard's simulated false positives occur with gaps of 1 or 4 ms between blocks. In such a short gap, the CPU cost
  per message determines how much backlog a member reads, and the paper doesn't give that cost. We rerun four settings of
  lifeguard2018/tuning over the full sweep, once with half the costs and once with a dedicated core per slow member.

  We chose these variants after seeing that experiment and lifeguard2018/handling, and fixed the checks and seeds before running
  them. Neither replaces the scored model. The four settings are those that exceed the published values by more than 25% with
  system.await_fallback off.
sweep:
  setting: [swim, l2b6, l4b6, l5b2, l5b6]
  costs:
    - {name: half, label: "half the costs", set: {faults.0.slow.per_message: 40us, faults.0.slow.per_update: 2us, faults.0.slow.per_send: 35us}}
    - {name: own_core, label: "no shared cores", set: {faults.0.slow.per_core: 0}}
trials: {smoke: 1, standard: 5, full: 10}
recompute: 20 trials
profiles:
  smoke: {sweep: {faults.0.slow.members: [4], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [4ms], setting: [swim, l5b6], costs: [half]}}
tables:
  - name: shares
    title: False positives under other costs of a message
    caption: Means over the full parameter sweep, from five repetitions. The paper has 78.5 false positives per trial with SWIM, and percentages of 24.16, 3.18, 26.61 and 1.53%, in the order of the rows. lifeguard2018/tuning has ours under the scored model. Neither variant brings the last setting, which is that of Table IV, closer to the paper.
    rows: [setting, costs]
    columns:
      - {label: Per trial, value: mean(false_positives), digits: 2, interval: true}
      - {label: Relative to SWIM, unit: "%", value: '100 * mean(false_positives) / mean(baseline(false_positives, {setting: swim}))', digits: 2, interval: true}
  - name: members
    title: False positives per trial by number of slow members
    rows: [setting, costs, members]
    columns:
      - {label: Per trial, value: mean(false_positives), digits: 2, interval: true}
values:
  - {id: growth, value: 'mean(by(where(false_positives, {setting: swim, members: 32}), "costs")) / mean(by(where(false_positives, {setting: swim, members: 4}), "costs"))', digits: 1}
  - {id: lifeguard-of-32, value: 'mean(by(where(false_positives, {setting: l5b6, members: 32}), "costs"))', digits: 1}
claims:
  - id: half
    each: setting
    statement: "With half the costs, the percentage of SWIM's false positives is within 25% of the published one: {}"
    location: tables IV and VII
    published: {l2b6: 24.16, l4b6: 3.18, l5b2: 26.61, l5b6: 1.53}
    known: second-hand
    measured: '100 * mean(where(false_positives, {setting: {}, costs: half})) / mean(where(false_positives, {setting: swim, costs: half}))'
    kind: relative
    tolerance: 25%
    unit: "% of SWIM"
  - id: own-core
    each: setting
    statement: "With a core for each slow member, the percentage of SWIM's false positives is within 25% of the published one: {}"
    location: tables IV and VII
    published: {l2b6: 24.16, l4b6: 3.18, l5b2: 26.61, l5b6: 1.53}
    known: second-hand
    measured: '100 * mean(where(false_positives, {setting: {}, costs: own_core})) / mean(where(false_positives, {setting: swim, costs: own_core}))'
    kind: relative
    tolerance: 25%
    unit: "% of SWIM"

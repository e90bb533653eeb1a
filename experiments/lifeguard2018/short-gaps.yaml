id: lifeguard2018/short-gaps
version: 1
extends: lifeguard2018/tuning@4
title: Whether the cost of a message explains Lifeguard's excess of false positives
source: {paper: lifeguard2018, table: "IV and VII"}
question: Why does Lifeguard with β = 6 leave a larger share of SWIM's false positives here than in the paper?
method: |
  Most of our false positives with Lifeguard arise when only 1 or 4 ms pass between two blocks. There the CPU cost of a message decides how much of its backlog a slow member
  reads, and the paper does not give that cost. So the whole grid of lifeguard2018/tuning runs again with half the costs, and with a core for each slow member.
  We chose both variants with the results of lifeguard2018/interval and lifeguard2018/handling in view, and fixed the checks and seeds before they ran. Neither replaces the scored model.
sweep:
  setting: [swim, l4b6, l5b6]
  costs:
    - {name: model, label: "the model"}
    - {name: half, label: "half the costs", set: {faults.0.slow.per_message: 40us, faults.0.slow.per_update: 2us, faults.0.slow.per_send: 35us}}
    - {name: own_core, label: "no shared cores", set: {faults.0.slow.per_core: 0}}
trials: {smoke: 1, standard: 5, full: 10}
recompute: 20 trials
profiles:
  smoke: {sweep: {faults.0.slow.members: [4], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [4ms], setting: [swim, l5b6], costs: [half]}}
tables:
  - name: shares
    title: False positives under other costs of a message
    caption: Means over the whole grid, from five repetitions. The paper has 78.5 false positives per run with SWIM, and shares of 3.18 % with α = 4 and 1.53 % with α = 5.
    rows: [setting, costs]
    columns:
      - {label: Per run, value: mean(false_positives), digits: 2, interval: true}
      - {label: Share of SWIM's, unit: "%", value: '100 * mean(false_positives) / mean(baseline(false_positives, {setting: swim}))', digits: 2, interval: true}
  - name: members
    title: False positives in a run by number of slow members
    rows: [setting, costs, members]
    columns:
      - {label: Per run, value: mean(false_positives), digits: 2, interval: true}
values:
  - {id: in-short-gaps, value: '100 * sum(where(false_positives, {setting: l5b6, costs: model, normal: [1ms, 4ms]})) / sum(where(false_positives, {setting: l5b6, costs: model}))', unit: "%", digits: 0}
  - {id: swim, value: 'mean(by(where(false_positives, {setting: swim}), "costs"))', digits: 1}
  - {id: of-4, value: 'mean(by(where(false_positives, {setting: l5b6, members: 4}), "costs"))', digits: 2}
  - {id: of-32, value: 'mean(by(where(false_positives, {setting: l5b6, members: 32}), "costs"))', digits: 2}
claims:
  - id: alpha-5
    each: costs
    statement: "With α = 5 and β = 6, Lifeguard's share of SWIM's false positives is within 25 % of the published one: {}"
    location: table IV
    published: {half: 1.53, own_core: 1.53}
    known: read
    measured: '100 * mean(where(false_positives, {setting: l5b6, costs: {}})) / mean(where(false_positives, {setting: swim, costs: {}}))'
    kind: relative
    tolerance: 25%
    unit: "% of SWIM"
  - id: alpha-4
    each: costs
    statement: "With α = 4 and β = 6, Lifeguard's share of SWIM's false positives is within 25 % of the published one: {}"
    location: table VII
    published: {half: 3.18, own_core: 3.18}
    known: second-hand
    measured: '100 * mean(where(false_positives, {setting: l4b6, costs: {}})) / mean(where(false_positives, {setting: swim, costs: {}}))'
    kind: relative
    tolerance: 25%
    unit: "% of SWIM"

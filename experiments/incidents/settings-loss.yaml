version: 1
extends: incidents/settings-outages@1
title: The two remedies for packet loss, for 3 s to ten minutes
question: Do more retransmissions or more indirect probes still help if the loss is brief, or lasts, or a member is down?
method: |
  The network drops UDP packets and TCP segments, as in incidents/packet-loss. The rule for "clearly worse" is that of
  incidents/settings-outages. We chose nine members and ten minutes of 10% loss after seeing results on other seeds.
faults: [{at: {uniform: [60s, 76s]}, rule: {lose: $rate, for: 3s}}]
run: {seed_offset: 78000}
sweep:
  members: [9]
  length:
    - null
    - {name: for3, label: 3 s, set: {faults.0.rule.for: 3s, run.duration: 173s}}
    - {name: for60, label: 60 s, set: {faults.0.rule.for: 60s, run.duration: 230s}}
    - {name: for600, label: 600 s, set: {faults.0.rule.for: 600s, run.duration: 770s}}
  setting: [defaults, retransmit, indirect]
  $rate: [10%, 30%]
trials: {smoke: 1, standard: 4, full: 50}
profiles: null
tables:
  - name: any
    title: Trials in which any member marks a healthy member dead
    rows: [down, rate, length]
    columns:
      - {label: Defaults, value: '100 * fraction(where(false_positives, {setting: defaults}) > 0)', unit: "%", digits: 0}
      - {label: Retransmit 6, value: '100 * fraction(where(false_positives, {setting: retransmit}) > 0)', unit: "%", digits: 0}
      - {label: Indirect 8, value: '100 * fraction(where(false_positives, {setting: indirect}) > 0)', unit: "%", digits: 0}

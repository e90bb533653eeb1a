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
trials: {smoke: 1, standard: 50, full: 50}
profiles: null
tables:
  - name: any
    title: Trials in which any member marks a healthy member dead
    rows: [down, rate, length]
    columns:
      - {label: Defaults, value: '100 * fraction(where(false_positives, {setting: defaults}) > 0)', unit: "%", digits: 0}
      - {label: Retransmit 6, value: '100 * fraction(where(false_positives, {setting: retransmit}) > 0)', unit: "%", digits: 0}
      - {label: Indirect 8, value: '100 * fraction(where(false_positives, {setting: indirect}) > 0)', unit: "%", digits: 0}
  - name: spread
    title: Trials in which a healthy member marks another healthy member dead
    rows: [down, rate, length]
    columns:
      - {label: Defaults, value: '100 * fraction(where(false_positives_at_healthy, {setting: defaults}) > 0)', unit: "%", digits: 0}
      - {label: Retransmit 6, value: '100 * fraction(where(false_positives_at_healthy, {setting: retransmit}) > 0)', unit: "%", digits: 0}
      - {label: Indirect 8, value: '100 * fraction(where(false_positives_at_healthy, {setting: indirect}) > 0)', unit: "%", digits: 0}
values: # lists in the order of the settings, with all members running
  - {id: light, value: '100 * fraction(by(where(false_positives, {down: none, rate: 10%, length: for600}), "setting") > 0)', unit: "% of trials", digits: 0}
  - {id: heavy, value: '100 * fraction(by(where(false_positives, {down: none, rate: 30%, length: for600}), "setting") > 0)', unit: "% of trials", digits: 0}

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
  - name: false-positives
    title: Trials in which a healthy member is marked dead
    rows: [down, rate, length, setting]
    columns:
      - {label: By a healthy member, value: 100 * fraction(false_positives_at_healthy > 0), unit: "%", digits: 0, interval: true}
      - {label: By any member, value: 100 * fraction(false_positives > 0), unit: "%", digits: 0, interval: true}
values: # lists in the order of the settings, with all members running
  - {id: light, value: '100 * fraction(by(where(false_positives, {down: none, rate: 10%, length: for600}), "setting") > 0)', unit: "% of trials", digits: 0}
  - {id: heavy, value: '100 * fraction(by(where(false_positives, {down: none, rate: 30%, length: for600}), "setting") > 0)', unit: "% of trials", digits: 0}

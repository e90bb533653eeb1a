version: 1
extends: incidents/settings-outages@1
title: Six changes to the LAN defaults, under stalls of 1 to 400 s
question: Is any common change to memberlist's settings clearly worse than the defaults when one host keeps stalling?
method: |
  One member stalls back to back, for at least a minute and at least twice. The settings, the other cases, and the rule for
  "clearly worse" are those of incidents/settings-outages.
faults: [{at: {uniform: [60s, 76s]}, slow: {members: 1, blocked: 1s, normal: 64ms, for: 60s, whole_blocks: true}}]
run: {seed_offset: 77000}
sweep:
  length:
    - {name: for1, label: 1 s, set: {faults.0.slow.blocked: 1s, faults.0.slow.for: 60s, run.duration: 230s}}
    - {name: for3, label: 3 s, set: {faults.0.slow.blocked: 3s, faults.0.slow.for: 60s, run.duration: 230s}}
    - {name: for6, label: 6 s, set: {faults.0.slow.blocked: 6s, faults.0.slow.for: 60s, run.duration: 230s}}
    - {name: for12, label: 12 s, set: {faults.0.slow.blocked: 12s, faults.0.slow.for: 60s, run.duration: 230s}}
    - {name: for24, label: 24 s, set: {faults.0.slow.blocked: 24s, faults.0.slow.for: 60s, run.duration: 242s}}
    - {name: for36, label: 36 s, set: {faults.0.slow.blocked: 36s, faults.0.slow.for: 72s, run.duration: 242s}}
    - {name: for60, label: 60 s, set: {faults.0.slow.blocked: 60s, faults.0.slow.for: 120s, run.duration: 290s}}
    - {name: for130, label: 130 s, set: {faults.0.slow.blocked: 130s, faults.0.slow.for: 260s, run.duration: 430s}}
    - {name: for400, label: 400 s, set: {faults.0.slow.blocked: 400s, faults.0.slow.for: 800s, run.duration: 970s}}
tables:
  - name: spread
    title: Trials in which a healthy member marks another healthy member dead
    rows: [members, down, length]
    columns:
      - {label: Defaults, value: '100 * fraction(where(false_positives_at_healthy, {setting: defaults}) > 0)', unit: "%", digits: 0}
      - {label: Retransmit 6, value: '100 * fraction(where(false_positives_at_healthy, {setting: retransmit}) > 0)', unit: "%", digits: 0}
      - {label: Indirect 8, value: '100 * fraction(where(false_positives_at_healthy, {setting: indirect}) > 0)', unit: "%", digits: 0}
      - {label: Suspicion 6, value: '100 * fraction(where(false_positives_at_healthy, {setting: suspicion}) > 0)', unit: "%", digits: 0}
      - {label: Maximum 30, value: '100 * fraction(where(false_positives_at_healthy, {setting: beta}) > 0)', unit: "%", digits: 0}
      - {label: 500 ms, value: '100 * fraction(where(false_positives_at_healthy, {setting: half}) > 0)', unit: "%", digits: 0}
      - {label: Tombstones, value: '100 * fraction(where(false_positives_at_healthy, {setting: tombstones}) > 0)', unit: "%", digits: 0}
  - name: any
    title: Trials in which any member marks a healthy member dead
    rows: [members, down, length]
    columns:
      - {label: Defaults, value: '100 * fraction(where(false_positives, {setting: defaults}) > 0)', unit: "%", digits: 0}
      - {label: Retransmit 6, value: '100 * fraction(where(false_positives, {setting: retransmit}) > 0)', unit: "%", digits: 0}
      - {label: Indirect 8, value: '100 * fraction(where(false_positives, {setting: indirect}) > 0)', unit: "%", digits: 0}
      - {label: Suspicion 6, value: '100 * fraction(where(false_positives, {setting: suspicion}) > 0)', unit: "%", digits: 0}
      - {label: Maximum 30, value: '100 * fraction(where(false_positives, {setting: beta}) > 0)', unit: "%", digits: 0}
      - {label: 500 ms, value: '100 * fraction(where(false_positives, {setting: half}) > 0)', unit: "%", digits: 0}
      - {label: Tombstones, value: '100 * fraction(where(false_positives, {setting: tombstones}) > 0)', unit: "%", digits: 0}

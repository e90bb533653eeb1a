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
  - name: false-positives
    title: Trials in which a healthy member is marked dead
    rows: [members, down, length, setting]
    columns:
      - {label: By a healthy member, value: 100 * fraction(false_positives_at_healthy > 0), unit: "%", digits: 0, interval: true}
      - {label: By any member, value: 100 * fraction(false_positives > 0), unit: "%", digits: 0, interval: true}

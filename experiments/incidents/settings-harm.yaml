version: 1
extends: incidents/settings-outages@1
title: The outages in which a change to the LAN defaults does harm
question: Are the settings that looked clearly worse than the defaults still worse on fresh seeds?
method: |
  We chose four of these cases, and the claims, from the full profile of incidents/settings-outages, whose rule they complete.
  The outage of 24 s is the opposite case, in which the defaults did worst. The longer GossipToTheDeadTime fell just short of
  the rule in that profile, but we count it as harmful after seeing these trials.
run: {seed_offset: 80000}
sweep:
  members: null
  down: null
  length: null
  case:
    - name: short
      label: 6 members, one down, 6 s
      set: {system.members: 6, faults.0.partition.for: 6s, run.duration: 176s, faults.1: {at: 1s, crash: {members: 1}}}
    - name: medium
      label: 6 members, 12 s
      set: {system.members: 6, faults.0.partition.for: 12s, run.duration: 182s}
    - name: timeout
      label: 6 members, 24 s
      set: {system.members: 6, faults.0.partition.for: 24s, run.duration: 194s}
    - name: long
      label: 16 members, 130 s
      set: {system.members: 16, faults.0.partition.for: 130s, run.duration: 300s}
    - name: long-down
      label: 16 members, one down, 130 s
      set: {system.members: 16, faults.0.partition.for: 130s, run.duration: 300s, faults.1: {at: 1s, crash: {members: 1}}}
trials: {smoke: 1, standard: 100, full: 400}
tables:
  - name: settings-harm
    title: Trials in which a healthy member marks another healthy member dead
    rows: [case, setting]
    columns:
      - {label: Trials, value: 100 * fraction(false_positives_at_healthy > 0), unit: "%", digits: 0, interval: true}
values: # lists in the order of the settings
  - {id: short, value: '100 * fraction(by(where(false_positives_at_healthy, {case: short}), "setting") > 0)', unit: "% of trials", digits: 0}
  - {id: medium, value: '100 * fraction(by(where(false_positives_at_healthy, {case: medium}), "setting") > 0)', unit: "% of trials", digits: 0}
  - {id: timeout, value: '100 * fraction(by(where(false_positives_at_healthy, {case: timeout}), "setting") > 0)', unit: "% of trials", digits: 0}
  - {id: long, value: '100 * fraction(by(where(false_positives_at_healthy, {case: long}), "setting") > 0)', unit: "% of trials", digits: 0}
  - {id: long-down, value: '100 * fraction(by(where(false_positives_at_healthy, {case: long-down}), "setting") > 0)', unit: "% of trials", digits: 0}
claims:
  - id: suspicion-worse
    statement: With one of six members down and an outage of 6 s, a suspicion multiplier of 6 is clearly worse than the defaults
    location: our question
    known: expected
    published: 10
    measured: >-
      100 * fraction(where(false_positives_at_healthy, {case: short, setting: suspicion}) > 0)
      - 100 * fraction(where(false_positives_at_healthy, {case: short, setting: defaults}) > 0)
    kind: at_least
    unit: percentage points
    digits: 0
  - id: half-worse
    statement: With six members and an outage of 12 s, a probe interval of 500 ms is clearly worse than the defaults
    location: our question
    known: expected
    published: 10
    measured: >-
      100 * fraction(where(false_positives_at_healthy, {case: medium, setting: half}) > 0)
      - 100 * fraction(where(false_positives_at_healthy, {case: medium, setting: defaults}) > 0)
    kind: at_least
    unit: percentage points
    digits: 0
  - id: beta-worse
    statement: With 16 members and an outage of 130 s, a maximum timeout multiplier of 30 is clearly worse than the defaults
    location: our question
    known: expected
    published: 10
    measured: >-
      100 * fraction(where(false_positives_at_healthy, {case: long, setting: beta}) > 0)
      - 100 * fraction(where(false_positives_at_healthy, {case: long, setting: defaults}) > 0)
    kind: at_least
    unit: percentage points
    digits: 0
  - id: indirect-worse
    statement: With one of 16 members down and an outage of 130 s, a setting of eight indirect probes is clearly worse than the defaults
    location: our question
    known: expected
    published: 10
    measured: >-
      100 * fraction(where(false_positives_at_healthy, {case: long-down, setting: indirect}) > 0)
      - 100 * fraction(where(false_positives_at_healthy, {case: long-down, setting: defaults}) > 0)
    kind: at_least
    unit: percentage points
    digits: 0
controls:
  - name: enough-members
    change: the suspicion multiplier is 5, which the five running members don't fall below
    set: {system.suspicion_mult: 5}
    where: {setting: [suspicion]}
    sweep: {case: [short], setting: [defaults, suspicion]}
    trials: 100
    fails: [suspicion-worse]

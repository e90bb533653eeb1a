version: 1
extends: incidents/small-wan@1
title: A long network outage in a small WAN pool
source: {paper: hashicorp-memberlist, section: "state.go, suspectNode and deadNode"}
question: What does turning on the adaptive timeout cost a small WAN pool if one host loses its network for minutes?
method: |
  The pools are those of incidents/small-wan. One member is cut off, and we count the trials in which a connected member marks
  a healthy one dead. The longest suspicion timeout is 30 s with the defaults, and 180 s with the lower multiplier and the
  longer interval.

  We chose the outage of 180 s and the claim after seeing results on other seeds.
faults: [{at: {uniform: [30s, 60s]}, partition: {members: 1, for: $outage}}]
run: {duration: 700s, seed_offset: 75000}
sweep:
  situation: null
  $outage: [10s, 30s, 45s, 90s, 180s, 240s, 480s]
trials: {smoke: 1, standard: 30, full: 200}
measure: [false_positives_at_healthy]
tables:
  - name: wan-outage
    title: Trials in which a connected member marks a healthy one dead
    rows: [outage]
    columns:
      - label: Defaults
        value: '100 * fraction(where(false_positives_at_healthy, {pool: [defaults3, defaults4, defaults5]}) > 0)'
        unit: "%"
        digits: 0
        interval: true
      - label: Lower multiplier
        value: '100 * fraction(where(false_positives_at_healthy, {pool: [lower3, lower4, lower5]}) > 0)'
        unit: "%"
        digits: 0
        interval: true
      - label: Lower multiplier, longer interval
        value: '100 * fraction(where(false_positives_at_healthy, {pool: [slower3, slower4, slower5]}) > 0)'
        unit: "%"
        digits: 0
        interval: true
values:
  # In the order of the pools.
  - {id: spread, value: '100 * fraction(by(where(false_positives_at_healthy, {outage: 180s}), "pool") > 0)', unit: "% of trials", digits: 0}
  # In the order of the outages, over all three sizes.
  - id: defaults
    value: '100 * fraction(by(where(false_positives_at_healthy, {pool: [defaults3, defaults4, defaults5]}), "outage") > 0)'
    unit: "% of trials"
    digits: 0
  - id: slower
    value: '100 * fraction(by(where(false_positives_at_healthy, {pool: [slower3, slower4, slower5]}), "outage") > 0)'
    unit: "% of trials"
    digits: 0
claims:
  - id: backfires
    statement: >-
      After an outage of 180 s, the lower multiplier and longer interval get a healthy member declared dead in at least 25
      percentage points more trials than the defaults
    location: our question
    known: expected
    published: 25
    measured: >-
      100 * fraction(where(false_positives_at_healthy, {outage: 180s, pool: [slower3, slower4, slower5]}) > 0)
      - 100 * fraction(where(false_positives_at_healthy, {outage: 180s, pool: [defaults3, defaults4, defaults5]}) > 0)
    kind: at_least
    unit: percentage points
    digits: 0
controls:
  - name: fixed-timeout
    change: the suspicion timeout can't grow beyond 30 s, whatever the multiplier
    set: {system.lifeguard.beta: 1}
    sweep: {$outage: [180s], pool: [defaults3, defaults4, defaults5, slower3, slower4, slower5]}
    trials: 20
    fails: [backfires]

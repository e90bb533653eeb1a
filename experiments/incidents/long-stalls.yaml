version: 1
extends: incidents/slow-host@1
title: Stalls that outlast Lifeguard's longest timeout
source: {paper: lifeguard2018, section: V}
question: How does Lifeguard's gain depend on the length of a host's stalls, and on the size of its cluster?
method: |
  One member stalls repeatedly for 105 s, as in incidents/slow-host. Its stalls are back to back, with gaps of 4 or 64 ms, or
  have gaps of a second. The longest suspicion timeout is 24 s with 4 to 8 members, 29 s with 16, 36 s with 32, and 43 s with 64.

  We chose the stalls, the cluster sizes, and the claims after seeing results on other seeds.
run: {seed_offset: 72000}
sweep:
  members: [4, 5, 8, 16, 32, 64]
  faults.0.slow.blocked: [16s, 22s, 27s, 33s, 48s]
  faults.0.slow.normal: [4ms, 64ms, 1024ms]
trials: {smoke: 1, standard: 50, full: 200}
recompute: 12 trials
tables:
  - name: long-stalls
    title: False positives that one host's back-to-back stalls cause
    rows: [members, blocked]
    where: {normal: [4ms, 64ms]}
    columns:
      - {label: Without Lifeguard, value: 'mean(where(false_positives, {config: without}))', unit: per trial, digits: 2}
      - {label: With Lifeguard, value: 'mean(where(false_positives, {config: lifeguard}))', unit: per trial, digits: 2}
      - label: Prevented
        value: '100 - 100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: without}))'
        unit: "%"
        digits: 0
        interval: true
values: # lists in the order of the stall lengths
  - id: prevented-4
    value: >-
      100 - 100 * mean(by(where(false_positives, {members: 4, normal: [4ms, 64ms], config: lifeguard}), "blocked"))
      / mean(by(where(false_positives, {members: 4, normal: [4ms, 64ms], config: without}), "blocked"))
    unit: "%"
    digits: 0
  - id: prevented-5
    value: >-
      100 - 100 * mean(by(where(false_positives, {members: 5, normal: [4ms, 64ms], config: lifeguard}), "blocked"))
      / mean(by(where(false_positives, {members: 5, normal: [4ms, 64ms], config: without}), "blocked"))
    unit: "%"
    digits: 0
  - id: prevented-8
    value: >-
      100 - 100 * mean(by(where(false_positives, {members: 8, normal: [4ms, 64ms], config: lifeguard}), "blocked"))
      / mean(by(where(false_positives, {members: 8, normal: [4ms, 64ms], config: without}), "blocked"))
    unit: "%"
    digits: 0
  - id: prevented-16
    value: >-
      100 - 100 * mean(by(where(false_positives, {members: 16, normal: [4ms, 64ms], config: lifeguard}), "blocked"))
      / mean(by(where(false_positives, {members: 16, normal: [4ms, 64ms], config: without}), "blocked"))
    unit: "%"
    digits: 0
  - id: prevented-32
    value: >-
      100 - 100 * mean(by(where(false_positives, {members: 32, normal: [4ms, 64ms], config: lifeguard}), "blocked"))
      / mean(by(where(false_positives, {members: 32, normal: [4ms, 64ms], config: without}), "blocked"))
    unit: "%"
    digits: 0
  - id: prevented-64
    value: >-
      100 - 100 * mean(by(where(false_positives, {members: 64, normal: [4ms, 64ms], config: lifeguard}), "blocked"))
      / mean(by(where(false_positives, {members: 64, normal: [4ms, 64ms], config: without}), "blocked"))
    unit: "%"
    digits: 0
  # In the order of the gaps.
  - {id: by-gap, value: 'mean(by(where(false_positives, {blocked: 48s, config: lifeguard}), "normal"))', unit: per trial, digits: 2}
claims:
  - id: shorter
    statement: With 16 members and back-to-back stalls of 22 s, Lifeguard leaves at most half of the false positives
    location: our question
    known: expected
    published: 50
    measured: >-
      100 * mean(where(false_positives, {members: 16, blocked: 22s, normal: [4ms, 64ms], config: lifeguard}))
      / mean(where(false_positives, {members: 16, blocked: 22s, normal: [4ms, 64ms], config: without}))
    kind: at_most
    unit: "% of the count without Lifeguard"
  - id: longer
    statement: With 16 members and back-to-back stalls of 33 s, Lifeguard leaves at least half of the false positives
    location: our question
    known: expected
    published: 50
    measured: >-
      100 * mean(where(false_positives, {members: 16, blocked: 33s, normal: [4ms, 64ms], config: lifeguard}))
      / mean(where(false_positives, {members: 16, blocked: 33s, normal: [4ms, 64ms], config: without}))
    kind: at_least
    unit: "% of the count without Lifeguard"
controls:
  - name: half-timeout
    change: the longest timeout is halved, so that the 22 s stalls outlast it
    set: {system.lifeguard.beta: 3}
    where: {config: [lifeguard]}
    sweep: {members: [16], faults.0.slow.blocked: [22s], faults.0.slow.normal: [4ms, 64ms]}
    trials: 30
    fails: [shorter]
  - name: double-timeout
    change: the longest timeout is doubled, so that it outlasts the 33 s stalls
    set: {system.lifeguard.beta: 12}
    where: {config: [lifeguard]}
    sweep: {members: [16], faults.0.slow.blocked: [33s], faults.0.slow.normal: [4ms, 64ms]}
    trials: 30
    fails: [longer]

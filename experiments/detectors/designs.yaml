version: 1
extends: detectors/steady@1
title: The common designs, and what Lifeguard changes
source: {paper: currey2019, section: why randomized probing}
question: Whose membership list do a detector's false positives reach, and which of them does Lifeguard prevent?
method: |
  These are the scenarios of detectors/steady, without the rack, on fresh seeds. memberlist's settings run with and without
  Lifeguard, and nothing else differs between the two. That pair also runs with 8 members. All-to-all heartbeats get a timeout
  of 8.5 s, so that they declare a crash about as soon as memberlist's settings do.

  We chose the detectors, that timeout, and the claims after seeing results on other seeds.
run: {seed_offset: 18000}
sweep:
  situation: [crash, stall2, stall5, stall8, loss]
  detector:
    - null
    - {name: lifeguard, label: "memberlist's settings", style: lifeguard, set: {system.preset: lan}}
    - {name: without, label: the same without Lifeguard, extends: lifeguard, set: {system.lifeguard: false}}
    - {name: swim, label: SWIM as published, style: swim}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
    - {name: gossip, label: gossiped heartbeats, style: gossip, set: {system.protocol: gossip, system.timeout_mult: 15}}
    - {name: heartbeat, label: all-to-all heartbeats, style: heartbeat, set: {system.protocol: heartbeat, system.timeout_mult: 8.5}}
    - {name: phi, label: φ accrual, style: phi, set: {system.protocol: heartbeat, system.phi: 8}}
    - {name: lifeguard-8, label: "memberlist's settings, 8 members", extends: lifeguard, set: {system.members: 8}}
    - {name: without-8, label: "the same without Lifeguard, 8 members", extends: without, set: {system.members: 8}}
trials: {smoke: 2, standard: 20, full: 200}
measure: [sent_mean, first_verdict_s, false_positives, false_positives_at_healthy, evictions]
tables:
  - name: crashes
    title: Load and detection time
    caption: The cluster has 32 members, unless the row says otherwise.
    rows: [detector]
    columns:
      - {label: Sent, value: 'mean(where(sent_mean, {situation: crash}))', unit: per member per second, digits: 1}
      - {label: One crash declared, value: 'mean(where(first_verdict_s, {situation: crash}))', unit: s, digits: 1, interval: true}
  - name: mistakes
    title: False positives and evictions
    caption: >-
      Each member that marks a healthy member dead counts as one false positive. Evictions count the running members that the
      cluster removes, including those that stall.
    rows: [situation, detector]
    where: {situation: [stall2, stall5, stall8, loss]}
    columns:
      - {label: False positives, value: mean(false_positives), unit: per trial, digits: 1, interval: true}
      - {label: Reported by healthy members, value: mean(false_positives_at_healthy), unit: per trial, digits: 1, interval: true}
      - {label: Evictions, value: mean(evictions), unit: per trial, digits: 1}
values: # lists in the order of the detectors
  - {id: sent, value: 'mean(by(where(sent_mean, {situation: crash}), "detector"))', unit: messages/s}
  - {id: first-verdict, value: 'mean(by(where(first_verdict_s, {situation: crash}), "detector"))', unit: s}
  - {id: lossy, value: 'mean(by(where(false_positives, {situation: loss}), "detector"))', unit: per trial}
  - {id: healthy-2, value: 'mean(by(where(false_positives_at_healthy, {situation: stall2}), "detector"))', unit: per trial}
  - {id: healthy-5, value: 'mean(by(where(false_positives_at_healthy, {situation: stall5}), "detector"))', unit: per trial}
  - {id: healthy-8, value: 'mean(by(where(false_positives_at_healthy, {situation: stall8}), "detector"))', unit: per trial}
  - id: stalling-2
    value: >-
      mean(by(where(false_positives, {situation: stall2}), "detector"))
      - mean(by(where(false_positives_at_healthy, {situation: stall2}), "detector"))
    unit: per trial
  - id: stalling-5
    value: >-
      mean(by(where(false_positives, {situation: stall5}), "detector"))
      - mean(by(where(false_positives_at_healthy, {situation: stall5}), "detector"))
    unit: per trial
  - id: stalling-8
    value: >-
      mean(by(where(false_positives, {situation: stall8}), "detector"))
      - mean(by(where(false_positives_at_healthy, {situation: stall8}), "detector"))
    unit: per trial
  - {id: evictions-8, value: 'mean(by(where(evictions, {situation: stall8}), "detector"))', unit: per trial}
claims:
  - id: long-stalls
    statement: With 32 members and stalls of 8 s, Lifeguard leaves at most a quarter of the false positives
    location: our question
    known: expected
    published: 25
    measured: >-
      100 * mean(where(false_positives, {situation: stall8, detector: lifeguard}))
      / mean(where(false_positives, {situation: stall8, detector: without}))
    kind: at_most
    unit: "% of the count without Lifeguard"
  - id: short-stalls
    statement: With 8 members and stalls of 2 or 5 s, Lifeguard leaves at most a quarter of the false positives
    location: our question
    known: expected
    published: 25
    measured: >-
      100 * mean(where(false_positives, {situation: [stall2, stall5], detector: lifeguard-8}))
      / mean(where(false_positives, {situation: [stall2, stall5], detector: without-8}))
    kind: at_most
    unit: "% of the count without Lifeguard"
controls:
  - name: fixed-timers
    change: Lifeguard can lengthen neither the probe interval nor the suspicion timeout
    set: {system.lifeguard.s: 0, system.lifeguard.beta: 1}
    where: {detector: [lifeguard, lifeguard-8]}
    sweep: {situation: [stall2, stall5, stall8], detector: [lifeguard, without, lifeguard-8, without-8]}
    trials: 20
    fails: [long-stalls, short-stalls]

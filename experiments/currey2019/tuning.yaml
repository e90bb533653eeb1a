id: currey2019/tuning
version: 2
title: Lifeguard's sensitivity to its settings when members are slow
source: {paper: currey2019, section: on testing and tuning Lifeguard}
question: Is Lifeguard easy to tune?
method: |
  The talk says that Lifeguard worked well with a range of settings, and with up to 25% of members slow. We repeatedly block 8
  of 32 members for 8 s, and crash one healthy member. Starting from memberlist's LAN defaults (S = 7, β = 6, K = 2), we double
  each setting, and lower it to one third or to 1.

  We raised the control's trials from 5 to 10 after seeing its results, because fewer tied trials decide no claim.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 32}
network: {latency: {uniform: [200us, 800us]}}
faults:
  - {at: 5s, slow: {members: 8, blocked: 8192ms, normal: 64ms, for: 40s}}
  - {at: {uniform: [20s, 21s]}, crash: {members: 1}}
run: {warmup: 5s, duration: 45s}
sweep:
  setting:
    - {name: swim, label: without Lifeguard, set: {system.lifeguard: {lha_probe: false, lha_suspicion: false, buddy: false}}}
    - {name: usual, label: Lifeguard}
    - {name: s-low, label: S = 2, set: {system.lifeguard.s: 2}}
    - {name: s-high, label: S = 14, set: {system.lifeguard.s: 14}}
    - {name: beta-low, label: β = 2, set: {system.lifeguard.beta: 2}}
    - {name: beta-high, label: β = 12, set: {system.lifeguard.beta: 12}}
    - {name: k-low, label: K = 1, set: {system.lifeguard.k: 1, system.lifeguard.k_from_alpha: false}}
    - {name: k-high, label: K = 4, set: {system.lifeguard.k: 4, system.lifeguard.k_from_alpha: false}}
trials: {smoke: 2, standard: 25, full: 1000}
measure: [first_verdict_s, false_positives]
tables:
  - name: tuning
    title: A cluster with slow members
    caption: Of 32 members, 8 are slow.
    rows: [setting]
    columns:
      - {label: False positives, value: mean(false_positives), unit: a trial, digits: 1, interval: true}
      - {label: Crash declared, value: mean(first_verdict_s), unit: s later, digits: 1, interval: true}
claims:
  - id: quarter
    statement: With 25% of members slow, Lifeguard prevents most false positives
    location: transcript, on testing Lifeguard
    published: heavily filtered
    known: read
    measured: '100 * mean(where(false_positives, {setting: usual})) / mean(where(false_positives, {setting: swim}))'
    kind: at_most
    expect: 50
    unit: "% of SWIM's"
  - id: easy
    statement: Lifeguard prevents most false positives with each setting between one third and twice its default
    location: transcript, on tuning
    published: it worked with other settings, too
    known: read
    measured: >-
      100 * max(mean(by(where(false_positives, {setting: [s-low, s-high, beta-low, beta-high, k-low, k-high]}), "setting")))
      / mean(where(false_positives, {setting: swim}))
    kind: at_most
    expect: 50
    unit: "% of SWIM's"
controls:
  - name: no-lifeguard
    change: Lifeguard is switched off
    set: {system.lifeguard: {lha_probe: false, lha_suspicion: false, buddy: false}}
    sweep: {setting: [swim, usual]}
    trials: 10
    fails: [quarter]
scorecard:
  - item: A quarter slow
    shows: Lifeguard prevents most false positives when a quarter of the members are slow
    effect: [quarter]
    quantities:
      - {name: False positives that Lifeguard leaves, claim: quarter, digits: 2}
    setup: changed

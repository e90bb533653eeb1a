version: 1
extends: witness/more-probes@1
title: Indirect probes or retransmissions against heavy packet loss
source: {paper: witness}
question: Which of the two settings of witness/more-probes reduces false removals under heavy packet loss?
method: |
  We repeat the scenario of witness/more-probes with 46% packet loss, and change its two settings one at a time. The unmodified
  library runs in virtual time. We chose this scenario and the claims after seeing results on other seeds.
run: {seed_offset: 18000}
sweep:
  family: [loss]
  config:
    - defaults
    - {name: retransmit, label: RetransmitMult 6, set: {system.retransmit_mult: 6}}
    - {name: indirect, label: IndirectChecks 8, set: {system.ping_req_members: 8}}
    - {name: both, label: Both, extends: probes}
trials: {smoke: 1, standard: 40, full: 40}
profiles: null
tables:
  - name: scenarios
    rows: [config]
    columns:
      - {label: False removals, value: mean(false_removals), digits: 1, interval: true}
      - {label: Traffic, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
values: # lists in the order of the settings
  - {id: removals, value: 'mean(by(false_removals, "config"))', digits: 0}
  - {id: traffic, value: 'mean(by(bytes_sent, "config")) / 1000000', unit: MB, digits: 1}
  - {id: extra-traffic, value: '100 * mean(where(bytes_sent, {config: retransmit})) / mean(where(bytes_sent, {config: defaults})) - 100', digits: 0}
claims:
  - id: retransmit
    statement: A retransmit multiplier of 6 alone leaves at most two thirds of the false removals
    location: our question
    known: expected
    published: 67
    measured: '100 * mean(where(false_removals, {config: retransmit})) / mean(where(false_removals, {config: defaults}))'
    kind: at_most
    unit: "% of the defaults"
    digits: 0
  - id: indirect
    statement: Eight indirect probes alone leave at least two thirds of the false removals
    location: our question
    known: expected
    published: 67
    measured: '100 * mean(where(false_removals, {config: indirect})) / mean(where(false_removals, {config: defaults}))'
    kind: at_least
    unit: "% of the defaults"
    digits: 0
controls:
  - name: fewer-retransmissions
    change: the retransmit multiplier is lowered to 3 instead of raised to 6
    set: {system.retransmit_mult: 3}
    where: {config: [retransmit]}
    sweep: {config: [defaults, retransmit]}
    trials: 20
    fails: [retransmit]

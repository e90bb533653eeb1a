version: 1
extends: witness/more-probes@1
title: Indirect probes or retransmissions at four rates of packet loss
source: {paper: witness}
question: At which rates of packet loss does each of the two settings of witness/more-probes reduce false removals?
method: |
  We repeat witness/heavy-loss with 10%, 20%, 30%, and 46% packet loss, on fresh seeds. The unmodified library runs 32 members
  in virtual time, and two of them crash. The loss lasts for a minute, during which TCP is blocked. We chose the rates and the
  claims after seeing results on other seeds, and committed them before this recording.
run: {seed_offset: 63000}
sweep:
  family:
    - null
    - {name: loss10, label: 10% loss, set: {faults.1: {at: 15s, rule: {lose: 10%, block: connections, for: 60s}}}}
    - {name: loss20, label: 20% loss, set: {faults.1: {at: 15s, rule: {lose: 20%, block: connections, for: 60s}}}}
    - {name: loss30, label: 30% loss, set: {faults.1: {at: 15s, rule: {lose: 30%, block: connections, for: 60s}}}}
    - {name: loss46, label: 46% loss, set: {faults.1: {at: 15s, rule: {lose: 46%, block: connections, for: 60s}}}}
  config:
    - defaults
    - {name: retransmit, label: RetransmitMult 6, set: {system.retransmit_mult: 6}}
    - {name: indirect, label: IndirectChecks 8, set: {system.ping_req_members: 8}}
trials: {smoke: 1, standard: 100, full: 100}
profiles:
  smoke: {sweep: {family: [loss20]}}
tables:
  - name: scenarios
    rows: [family, config]
    columns:
      - {label: False removals, value: mean(false_removals), digits: 2, interval: true}
      - {label: Trials with any, value: 100 * fraction(false_removals > 0), unit: "%", digits: 0}
      - {label: Traffic, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
values: # lists in the order of the loss rates
  - {id: removals-defaults, value: 'mean(by(where(false_removals, {config: defaults}), "family"))', digits: 2}
  - {id: removals-retransmit, value: 'mean(by(where(false_removals, {config: retransmit}), "family"))', digits: 2}
  - {id: removals-indirect, value: 'mean(by(where(false_removals, {config: indirect}), "family"))', digits: 2}
  - {id: traffic-defaults, value: 'mean(by(where(bytes_sent, {config: defaults}), "family")) / 1000000', unit: MB, digits: 1}
  - {id: traffic-retransmit, value: 'mean(by(where(bytes_sent, {config: retransmit}), "family")) / 1000000', unit: MB, digits: 1}
  - {id: traffic-indirect, value: 'mean(by(where(bytes_sent, {config: indirect}), "family")) / 1000000', unit: MB, digits: 1}
  - id: extra-traffic
    value: >-
      100 * mean(by(where(bytes_sent, {config: retransmit}), "family")) / mean(by(where(bytes_sent, {config: defaults}), "family")) - 100
    unit: "%"
    digits: 0
claims:
  - id: retransmit
    each: family
    statement: "A retransmit multiplier of 6 alone prevents at least one false removal per 100 trials ({})"
    location: our question
    known: expected
    published: {loss10: 0.01, loss20: 0.01, loss30: 0.01, loss46: 0.01}
    measured: >-
      mean(where(false_removals, {family: {}, config: defaults})) - mean(where(false_removals, {family: {}, config: retransmit}))
    kind: at_least
    unit: fewer per trial
    digits: 2
  - id: indirect
    each: family
    statement: "Eight indirect probes alone prevent at least one false removal per 100 trials ({})"
    location: our question
    known: expected
    published: {loss10: 0.01, loss20: 0.01, loss30: 0.01}
    measured: >-
      mean(where(false_removals, {family: {}, config: defaults})) - mean(where(false_removals, {family: {}, config: indirect}))
    kind: at_least
    unit: fewer per trial
    digits: 2
  - id: indirect-loss46
    statement: With 46% loss, eight indirect probes alone leave at least two thirds of the false removals
    location: witness/heavy-loss
    known: expected
    published: 67
    measured: >-
      100 * mean(where(false_removals, {family: loss46, config: indirect}))
      / mean(where(false_removals, {family: loss46, config: defaults}))
    kind: at_least
    unit: "% of the defaults"
    digits: 0
controls:
  - name: fewer-retransmissions
    change: the retransmit multiplier is lowered to 3 instead of raised to 6
    set: {system.retransmit_mult: 3}
    where: {config: [retransmit]}
    sweep: {family: [loss46], config: [defaults, retransmit]}
    trials: 40
    fails: [retransmit-loss46]

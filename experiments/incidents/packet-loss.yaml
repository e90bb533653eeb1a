version: 1
title: A minute of heavy packet loss
source: {paper: hashicorp-memberlist, section: "config.go, RetransmitMult and IndirectChecks"}
question: Which of memberlist's settings keep healthy members in the cluster while the network loses packets?
method: |
  The unmodified library runs in virtual time, with its LAN defaults, and reconnects as Serf does. For one minute, the network
  drops UDP packets and TCP segments independently, at the same rate. No member crashes. witness/loss-rates compares the same
  settings while TCP is blocked.

  We chose the cluster sizes, the rates, and the claims after seeing the simulator's results on other seeds.
worlds: [memberlist, simulation]
system:
  protocol: swim
  preset: memberlist
  reconnect_interval: 30s
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, rule: {lose: 10%, for: 60s}}]
run: {duration: 130s, seed_offset: 71000}
sweep:
  members: [7, 16, 32]
  rate:
    - {name: loss10, label: 10% loss}
    - {name: loss20, label: 20% loss, set: {faults.0.rule.lose: 20%}}
    - {name: loss30, label: 30% loss, set: {faults.0.rule.lose: 30%}}
    - {name: loss46, label: 46% loss, set: {faults.0.rule.lose: 46%}}
  config:
    - {name: defaults, label: Defaults, style: memberlist}
    - {name: retransmit, label: RetransmitMult 6, set: {system.retransmit_mult: 6}}
    - {name: indirect, label: IndirectChecks 8, set: {system.ping_req_members: 8}}
trials: {smoke: 1, standard: 40, full: 40}
profiles:
  smoke: {sweep: {members: [7], rate: [loss30]}}
measure: [false_removals, bytes_sent]
tables:
  - name: packet-loss
    title: Removals of healthy members
    rows: [members, rate, config]
    columns:
      - {label: Trials with any, value: 100 * fraction(false_removals > 0), unit: "%", digits: 0, interval: true}
      - {label: Removals, value: mean(false_removals), unit: per trial, digits: 1, interval: true}
      - {label: Traffic, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
values: # lists in the order of the loss rates, over all cluster sizes
  - {id: any-defaults, value: '100 * fraction(by(where(false_removals, {config: defaults}), "rate") > 0)', unit: "% of trials", digits: 0}
  - {id: any-retransmit, value: '100 * fraction(by(where(false_removals, {config: retransmit}), "rate") > 0)', unit: "% of trials", digits: 0}
  - {id: any-indirect, value: '100 * fraction(by(where(false_removals, {config: indirect}), "rate") > 0)', unit: "% of trials", digits: 0}
  - {id: removals-defaults, value: 'mean(by(where(false_removals, {config: defaults}), "rate"))', unit: per trial, digits: 1}
  - {id: removals-retransmit, value: 'mean(by(where(false_removals, {config: retransmit}), "rate"))', unit: per trial, digits: 1}
  - {id: removals-indirect, value: 'mean(by(where(false_removals, {config: indirect}), "rate"))', unit: per trial, digits: 1}
  - id: extra-traffic
    value: '100 * mean(by(where(bytes_sent, {config: retransmit}), "rate")) / mean(by(where(bytes_sent, {config: defaults}), "rate")) - 100'
    unit: "%"
    digits: 0
claims:
  - id: retransmit
    each: members
    statement: "Over 20% to 46% loss, a retransmit multiplier of 6 leaves at most 75% of the trials with a removal ({} members)"
    location: our question
    known: expected
    published: {7: 75, 16: 75, 32: 75}
    measured: >-
      100 * fraction(where(false_removals, {members: {}, rate: [loss20, loss30, loss46], config: retransmit}) > 0)
      / fraction(where(false_removals, {members: {}, rate: [loss20, loss30, loss46], config: defaults}) > 0)
    kind: at_most
    unit: "% of the defaults"
    digits: 0
controls:
  - name: fewer-retransmissions
    change: the retransmit multiplier is lowered to 3 instead of raised to 6
    set: {system.retransmit_mult: 3}
    where: {config: [retransmit]}
    sweep: {members: [7], rate: [loss20, loss30, loss46], config: [defaults, retransmit]}
    trials: 20
    fails: [retransmit-7]

version: 1
title: One host loses its network for three seconds
source: {paper: hashicorp-memberlist, section: "state.go, suspectNode and deadNode"}
question: Can a short network outage of one host get other, healthy members declared dead, even with Lifeguard?
method: |
  One member is cut off for 3 s. It suspects the peers that it probes meanwhile, and can use up its gossip about them before its
  network returns. If such a peer doesn't hear of the suspicion in a later probe or push/pull sync, the timeout expires, and the
  member gossips that the peer is dead. We count a burst if healthy members report more false positives than half of the
  cluster's size. The outage comes after every member's first sync, at a random point of a pass of probes.

  We chose the outage, the cluster sizes, and the claim after seeing results on other seeds. We didn't save a first run of the
  library on these seeds, in which 43% of the trials with 100 members had a burst.
worlds: [simulation, memberlist]
system: {protocol: swim, preset: memberlist, reconnect_interval: 30s}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [180s, 280s]}, partition: {members: 1, for: 3s}}]
run: {duration: 360s, seed_offset: 74000}
sweep:
  members: [8, 32, 100]
  config:
    - {name: library, label: memberlist v0.7.0, style: memberlist, set: {world: memberlist}}
    - {name: lifeguard, label: simulated, style: lifeguard, set: {world: simulation}}
    - {name: without, label: simulated without Lifeguard, style: swim, set: {world: simulation, system.lifeguard: false}}
    - {name: raised, label: simulated with a suspicion multiplier of 6, set: {world: simulation, system.suspicion_mult: 6}}
trials: {smoke: 1, standard: 30, full: 30}
recompute: 4 trials
profiles:
  smoke: {sweep: {members: [8]}}
measure: [false_positives_at_healthy]
tables:
  - name: short-outage
    title: False positives that healthy members report
    rows: [members, config]
    columns:
      - {label: Mean, value: mean(false_positives_at_healthy), unit: per trial, digits: 1, interval: true}
      - {label: Trials with a burst, value: '100 * fraction(false_positives_at_healthy > members / 2)', unit: "%", digits: 0, interval: true}
values: # lists in the order of the settings
  - {id: bursts-8, value: '100 * fraction(by(where(false_positives_at_healthy, {members: 8}), "config") > 4)', unit: "% of trials", digits: 0}
  - {id: bursts-32, value: '100 * fraction(by(where(false_positives_at_healthy, {members: 32}), "config") > 16)', unit: "% of trials", digits: 0}
  - {id: bursts-100, value: '100 * fraction(by(where(false_positives_at_healthy, {members: 100}), "config") > 50)', unit: "% of trials", digits: 0}
claims:
  - id: bursts
    each: config
    statement: "With 100 members and the defaults, the outage causes a burst in at least 15% of trials ({})"
    location: our question
    known: expected
    published: {library: 15, lifeguard: 15}
    measured: '100 * fraction(where(false_positives_at_healthy, {members: 100, config: {}}) > 50)'
    kind: at_least
    unit: "% of trials"
    digits: 0
controls:
  - name: no-outage
    change: the outage lasts only a millisecond
    set: {faults.0.partition.for: 1ms}
    sweep: {members: [100], config: [lifeguard]}
    trials: 30
    fails: [bursts-lifeguard]

version: 1
title: A WAN pool of three to five members
source: {paper: hashicorp-memberlist, section: "config.go, DefaultWANConfig"}
question: What does a WAN pool of three to five members gain and lose by turning on the adaptive timeout?
method: |
  The pool has memberlist's WAN defaults, with which the adaptive timeout is off below six members. We lower the suspicion
  multiplier to the number of members, which turns it on. That also shortens the confirmed timeout, so a third setting lengthens
  the probe interval until that timeout is 30 s again. One member then crashes, pauses once for 33 s, is cut off for 45 s, or
  stalls back to back for 200 s. Or two members crash together.

  We chose the settings, the faults, and the claims after seeing results on other seeds.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: memberlist
  reconnect_interval: 30s
  protocol_period: 5s
  ping_timeout: 3s
  suspicion_mult: 6
  gossip_interval: 500ms
  gossip_to_the_dead: 60s
  push_pull_interval: 60s
  stream_timeout: 30s
network: {latency: {uniform: [20ms, 60ms]}}
faults: [{at: {uniform: [30s, 60s]}, crash: {members: 1}}]
run: {warmup: 30s, duration: 400s, seed_offset: 73000}
sweep:
  situation:
    - {name: crash, label: a crash}
    - {name: crashes, label: two crashes, set: {faults.0.crash.members: 2}}
    - {name: pause, label: one pause of 33 s, set: {faults.0: {at: {uniform: [30s, 60s]}, pause: {members: 1, for: 33s}}}}
    - {name: cut, label: cut off for 45 s, set: {faults.0: {at: {uniform: [30s, 60s]}, partition: {members: 1, for: 45s}}}}
    - name: stall22
      label: stalls of 22 s
      set: {faults.0: {at: {uniform: [30s, 60s]}, slow: {members: 1, blocked: 22s, normal: 64ms, for: 200s, whole_blocks: true}}}
    - name: stall33
      label: stalls of 33 s
      set: {faults.0: {at: {uniform: [30s, 60s]}, slow: {members: 1, blocked: 33s, normal: 64ms, for: 200s, whole_blocks: true}}}
    - name: stall60
      label: stalls of 60 s
      set: {faults.0: {at: {uniform: [30s, 60s]}, slow: {members: 1, blocked: 60s, normal: 64ms, for: 200s, whole_blocks: true}}}
  pool:
    - {name: defaults3, label: "3 members, defaults", set: {system.members: 3}}
    - {name: lower3, label: "3 members, multiplier of 3", extends: defaults3, set: {system.suspicion_mult: 3}}
    - {name: slower3, label: "3 members, multiplier of 3, longer interval", extends: lower3, set: {system.protocol_period: 10s}}
    - {name: defaults4, label: "4 members, defaults", set: {system.members: 4}}
    - {name: lower4, label: "4 members, multiplier of 4", extends: defaults4, set: {system.suspicion_mult: 4}}
    - {name: slower4, label: "4 members, multiplier of 4, longer interval", extends: lower4, set: {system.protocol_period: 7500ms}}
    - {name: defaults5, label: "5 members, defaults", set: {system.members: 5}}
    - {name: lower5, label: "5 members, multiplier of 5", extends: defaults5, set: {system.suspicion_mult: 5}}
    - {name: slower5, label: "5 members, multiplier of 5, longer interval", extends: lower5, set: {system.protocol_period: 6s}}
trials: {smoke: 1, standard: 60, full: 400}
measure: [false_positives, wrong_verdicts, evictions, healthy_removal_s]
tables:
  - name: mistakes
    title: Running members that are declared dead
    caption: >-
      Evictions also count the member that pauses, stalls, or is cut off. We don't recommend the changed settings, because they
      do more harm than the defaults after an outage of 180 s (incidents/wan-outage).
    rows: [situation, pool]
    where: {situation: [pause, cut, stall22, stall33, stall60]}
    columns:
      - {label: False positives, value: mean(false_positives), unit: per trial, digits: 2, interval: true}
      - {label: Evictions, value: mean(evictions), unit: per trial, digits: 2, interval: true}
  - name: crashes
    title: Time until all members have removed a crashed member
    rows: [situation, pool]
    where: {situation: [crash, crashes]}
    columns:
      - {label: Mean, value: mean(healthy_removal_s), unit: s, digits: 0, interval: true}
values: # lists in the order of the pools
  - {id: stalls, value: 'mean(by(where(false_positives, {situation: [stall22, stall33, stall60]}), "pool"))', unit: per trial, digits: 1}
  - {id: cut, value: 'mean(by(where(false_positives, {situation: cut}), "pool"))', unit: per trial, digits: 1}
  - {id: paused, value: '100 * fraction(by(where(wrong_verdicts, {situation: pause}), "pool") > 0)', unit: "% of trials", digits: 0}
  - {id: removal, value: 'mean(by(where(healthy_removal_s, {situation: crash}), "pool"))', unit: s, digits: 0}
  - {id: removal-two, value: 'mean(by(where(healthy_removal_s, {situation: crashes}), "pool"))', unit: s, digits: 0}
claims:
  - id: remedy
    statement: >-
      The lower multiplier and longer interval, which do more harm than the defaults after an outage of 180 s
      (incidents/wan-outage), leave at most 10% of a stalling member's false positives over all three sizes
    location: withdrawn advice, which backfires in incidents/wan-outage
    known: expected
    published: 10
    measured: >-
      100 * mean(where(false_positives, {situation: [stall22, stall33, stall60], pool: [slower3, slower4, slower5]}))
      / mean(where(false_positives, {situation: [stall22, stall33, stall60], pool: [defaults3, defaults4, defaults5]}))
    kind: at_most
    unit: "% of the defaults"
controls:
  - name: fixed-timeout
    change: the suspicion timeout can't grow beyond 30 s, whatever the multiplier
    set: {system.lifeguard.beta: 1}
    sweep: {situation: [stall22, stall33, stall60], pool: [defaults3, defaults4, defaults5, slower3, slower4, slower5]}
    trials: 20
    fails: [remedy]

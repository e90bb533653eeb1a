id: witness/more-probes
version: 1
title: More indirect probes in unmodified memberlist
source: {paper: witness}
question: Do IndirectChecks 8 and RetransmitMult 6 reduce false removals in memberlist, and what do they cost?
method: |
  We picked this setting from 17 that we screened in the simulator and in memberlist. This experiment repeats it on fresh seeds,
  in the 11 scenarios of that screening, in one where the simulator showed harm (members that send late), and in two with 104
  members. The unmodified library runs in virtual time, and reconnects to dead members every 30 s, as Serf does. TCP is blocked
  during packet loss. We committed the claims before running it.

  Packet loss drops only UDP packets, as in the recording. A definition that extends this one inherits that, unless it sets
  network.loss_harms_streams to true.
worlds: [memberlist]
system:
  protocol: swim
  preset: deployed
  members: 32
  reconnect_interval: 30s
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: false}
faults: [{at: {uniform: [25s, 50s]}, crash: {members: 2}}]
run: {duration: 130s, seed_offset: 7900}
sweep:
  family:
    - {name: quiet, label: 2 of 32 crash, set: {run.duration: 90s}}
    - {name: blocked, label: 8 of 32 blocked, set: {faults.1: {at: 15s, slow: {members: 8, blocked: 28s, normal: 33ms, for: 90s}}}}
    - name: short_stalls
      label: 4 of 32 stall for 5 s
      set: {run.duration: 90s, faults.1: {at: 15s, slow: {members: 4, blocked: 5s, normal: 8s, for: 60s}}}
    - {name: rack, label: 5 of 32 cut off, set: {faults.1: {at: 15s, partition: {members: 5, for: {uniform: [20s, 70s]}}}}}
    - {name: loss, label: 46% loss among 32, set: {faults.1: {at: 15s, rule: {lose: 46%, block: connections, for: 60s}}}}
    - name: lossy_senders
      label: 2 of 32 lose what they send
      set: {run.duration: 100s, faults.1: {at: 15s, rule: {from: {members: 2}, lose: 71%, block: connections, for: 60s}}}
    - name: one_way
      label: 4 of 32 hear nothing
      set: {run.duration: 120s, faults.1: {at: 15s, rule: {to: {members: 4}, block: everything, for: {uniform: [20s, 70s]}}}}
    - name: delayed
      label: 4 of 32 send late
      set: {faults.1: {at: 15s, rule: {from: {members: 4}, delay: {uniform: [13s, 26s]}, for: 60s}}}
    - {name: most_crash, label: 25 of 32 crash, set: {run.duration: 300s, faults.0.crash.members: 25}}
    - {name: two_of_three, label: 2 of 3 crash, set: {system.members: 3, run.duration: 200s}}
    - {name: three_of_five, label: 3 of 5 crash, set: {system.members: 5, run.duration: 200s, faults.0.crash.members: 3}}
    - {name: one_of_five, label: 1 of 5 crashes, set: {system.members: 5, run.duration: 100s, faults.0.crash.members: 1}}
    - name: large_blocked
      label: 26 of 104 blocked
      set: {system.members: 104, faults.1: {at: 15s, slow: {members: 26, blocked: 28s, normal: 33ms, for: 90s}}}
    - name: large_rack
      label: 16 of 104 cut off
      set: {system.members: 104, faults.1: {at: 15s, partition: {members: 16, for: {uniform: [20s, 70s]}}}}
  config:
    - {name: defaults, label: Defaults, style: memberlist}
    - {name: probes, label: More probes, set: {system.ping_req_members: 8, system.retransmit_mult: 6}}
trials: {smoke: 1, standard: 8, full: 8}
profiles:
  smoke: {sweep: {family: [two_of_three]}}
measure: [false_removals, evictions, healthy_removal_s, unremoved, bytes_sent]
tables:
  - name: scenarios
    columns:
      - {label: Never removed, value: sum(unremoved), unit: crashes, digits: 0}
      - {label: Mean removal time, value: mean(healthy_removal_s), unit: s, digits: 1}
      - {label: False removals, value: mean(false_removals), digits: 1, interval: true}
      - {label: Evictions, value: mean(evictions), digits: 1}
      - {label: Traffic, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
values: # the defaults, and then more probes
  - {id: loss, value: 'mean(by(where(false_removals, {family: loss}), "config"))', digits: 0}
  - {id: blocked, value: 'mean(by(where(false_removals, {family: blocked}), "config"))', digits: 0}
  - {id: one-way, value: 'mean(by(where(false_removals, {family: one_way}), "config"))', digits: 0}
  - {id: rack, value: 'mean(by(where(false_removals, {family: rack}), "config"))', digits: 0}
  - {id: large-blocked, value: 'mean(by(where(false_removals, {family: large_blocked}), "config"))', digits: 0}
  - {id: large-rack, value: 'mean(by(where(false_removals, {family: large_rack}), "config"))', digits: 0}
  - {id: extra-traffic, value: '100 * mean(where(bytes_sent, {config: probes})) / mean(where(bytes_sent, {config: defaults})) - 100', digits: 0}
claims:
  - id: small
    statement: In clusters of up to 32 members, more probes leave at most 80% of the false removals
    location: our screening, which found 62%
    known: expected
    published: 80
    measured: >
      100 * mean(where(false_removals, {config: probes, family: [blocked, short_stalls, rack, loss, lossy_senders, one_way, delayed]}))
      / mean(where(false_removals, {config: defaults, family: [blocked, short_stalls, rack, loss, lossy_senders, one_way, delayed]}))
    kind: at_most
    unit: "% of the defaults"
    digits: 0
  - id: large
    statement: With 104 members, more probes leave at most 80% of the false removals
    location: our aim
    known: expected
    published: 80
    measured: >
      100 * mean(where(false_removals, {config: probes, family: [large_blocked, large_rack]}))
      / mean(where(false_removals, {config: defaults, family: [large_blocked, large_rack]}))
    kind: at_most
    unit: "% of the defaults"
    digits: 0

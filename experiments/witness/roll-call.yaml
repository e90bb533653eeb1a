id: witness/roll-call
version: 1
title: The roll call's hold time and grace period
source: {paper: witness}
question: Where does the roll call do worse than Lifeguard, and does a hold time that scales with the cluster help?
method: |
  These scenarios target the roll call's weaknesses. The fixed hold is 130 protocol periods, which we chose to exceed the 120 s
  faults of an earlier benchmark suite. The scaled hold is 2n periods in a cluster of n members, which is SWIM's bound on the time to
  probe everyone. We fixed it before running any trial, and tried no other factor. We chose the grace period of six protocol
  periods while designing the layer. Lifeguard has its default settings.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 48, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: true}
faults: [{at: {uniform: [30s, 40s]}, crash: {members: 2}}]
run: {warmup: 15s, duration: 240s}
sweep:
  family:
    - name: short_stalls
      label: 6 of 48 stall for 2 to 5 s
      set:
        faults.1: {at: 15s, cpu_exhaustion: {members: 6, run: {exponential: 10s}, stall: {uniform: [2s, 5s]}, per_message: 100us,
          backlog: 256, for: 120s}}
    - {name: cut60, label: 7 of 48 cut off for 60 s, set: {faults.1: {at: 15s, partition: {members: 7, for: 60s}}}}
    - {name: cut120, label: 7 of 48 cut off for 120 s, set: {faults.1: {at: 15s, partition: {members: 7, for: 120s}}}}
    - {name: cut150, label: 7 of 48 cut off for 150 s, set: {faults.1: {at: 15s, partition: {members: 7, for: 150s}}}}
    - {name: two_of_three, label: 2 of 3 crash, set: {system.members: 3}}
    - {name: half_crash, label: 24 of 48 crash, set: {faults.0.crash.members: 24}}
    - {name: half_of_128, label: 64 of 128 crash, set: {system.members: 128, run.duration: 330s, faults.0.crash.members: 64}}
    - {name: large, label: 25 of 500 crash, set: {system.members: 500, run.duration: 70s, faults.0.crash.members: 25}}
  config:
    - {name: lifeguard, label: Lifeguard, style: lifeguard}
    - {name: fixed, label: fixed hold, set: {system.layers: [{rollcall: {hold: 130, hold_per_member: 0}}]}}
    - {name: scaled, label: scaled hold, set: {system.layers: [rollcall]}}
    - {name: grace, label: scaled hold and grace, set: {system.layers: [{rollcall: {grace: 6}}]}}
trials: {smoke: 1, standard: 8, full: 100}
recompute: 4 trials
profiles:
  smoke: {sweep: {family: [short_stalls, two_of_three]}}
measure: [false_removals, evictions, healthy_removal_s, unremoved, bytes_sent, sent_bytes_max]
tables:
  - name: roll-call
    columns:
      - {label: False removals, value: mean(false_removals), digits: 0, interval: true}
      - {label: Evictions, value: mean(evictions), digits: 1}
      - {label: Mean removal time, value: mean(healthy_removal_s), unit: s, digits: 1}
      - {label: Not removed, value: sum(unremoved), digits: 0}
      - {label: Sent, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
      - {label: Peak of one member, value: mean(sent_bytes_max) / 1000, unit: kB/s, digits: 0}
values: # lists in the order of the variants
  - {id: evictions-short-stalls, value: 'mean(by(where(evictions, {family: short_stalls}), "config"))', digits: 1}
  - {id: false-cut60, value: 'mean(by(where(false_removals, {family: cut60}), "config"))', digits: 0}
  - {id: false-cut120, value: 'mean(by(where(false_removals, {family: cut120}), "config"))', digits: 0}
  - {id: false-cut150, value: 'mean(by(where(false_removals, {family: cut150}), "config"))', digits: 0}
  - {id: removal-two-of-three, value: 'mean(by(where(healthy_removal_s, {family: two_of_three}), "config"))', digits: 0}
  - {id: removal-half-crash, value: 'mean(by(where(healthy_removal_s, {family: half_crash}), "config"))', digits: 0}
  - {id: removal-half-of-128, value: 'mean(by(where(healthy_removal_s, {family: half_of_128}), "config"))', digits: 0}
  - {id: sent-half-of-128, value: 'mean(by(where(bytes_sent, {family: half_of_128}), "config")) / 1000000', digits: 0}
  - {id: peak-large, value: 'mean(by(where(sent_bytes_max, {family: large}), "config")) / 1000', digits: 0}

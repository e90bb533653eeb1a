version: 1
title: Leaving first, and longer tombstones, for restarts of 1 to 400 s
source: {paper: hashicorp-memberlist, section: "state.go, aliveNode"}
question: Is a graceful leave, or a longer GossipToTheDeadTime, ever clearly worse than the defaults when a member restarts?
method: |
  One of eight members restarts under its name, at its old address or a new one. In half of the cases, another member crashed
  a minute earlier. We count the trials in which the lists take more than 30 s to agree after the restart, or never do. The
  rule for "clearly worse" is that of incidents/settings-outages, applied to this percentage.
worlds: [simulation, memberlist]
system: {protocol: swim, preset: memberlist, members: 8, reconnect_interval: 30s}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [60s, 76s]}, restart: {members: 1, down: 1s, same_name: true}}]
run: {duration: 170s, seed_offset: 79000}
sweep:
  down:
    - {name: none, label: all running}
    - {name: one, label: one down, set: {faults.1: {at: 1s, crash: {members: 1}}}}
  address:
    - {name: old, label: old address}
    - {name: new, label: new address, set: {faults.0.restart.new_address: true}}
  length:
    - {name: for1, label: 1 s, set: {faults.0.restart.down: 1s, run.duration: 171s}}
    - {name: for12, label: 12 s, set: {faults.0.restart.down: 12s, run.duration: 182s}}
    - {name: for60, label: 60 s, set: {faults.0.restart.down: 60s, run.duration: 230s}}
    - {name: for400, label: 400 s, set: {faults.0.restart.down: 400s, run.duration: 570s}}
  setting:
    - {name: defaults, label: Defaults}
    - {name: leave, label: leaves first, set: {faults.0.restart.leave: true}}
    - {name: tombstones, label: GossipToTheDeadTime 10 minutes, set: {system.gossip_to_the_dead: 600s, system.reclaim_after: 30s}}
trials: {smoke: 1, standard: 30, full: 30}
measure: [agreement]
tables:
  - name: late
    title: Trials in which the lists don't agree within 30 s of the restart
    rows: [down, address, length]
    columns:
      - {label: Defaults, value: '100 - 100 * fraction(where(agreement, {setting: defaults}) <= 30)', unit: "%", digits: 0}
      - {label: Leaves first, value: '100 - 100 * fraction(where(agreement, {setting: leave}) <= 30)', unit: "%", digits: 0}
      - {label: Tombstones, value: '100 - 100 * fraction(where(agreement, {setting: tombstones}) <= 30)', unit: "%", digits: 0}

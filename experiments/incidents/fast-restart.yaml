version: 1
title: A fast rolling restart at new addresses
source: {paper: hashicorp-memberlist, section: "state.go, aliveNode"}
question: Does the cluster recover if agents come back at new addresses before they are declared dead?
method: |
  An orchestrator restarts eight agents, one every 5 seconds. Each is down for 2 seconds, comes back under the same name at a
  new address, and joins once, through one running agent. A trial counts as split if the membership lists still differ five
  minutes after the last restart. We try the two remedies of incidents/rolling-restart, in the simulator and in unmodified
  memberlist. We chose this pace after seeing that it splits the cluster.
worlds: [simulation, memberlist]
system: {protocol: swim, preset: deployed, members: 8, lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}
network: {latency: {uniform: [200us, 1ms]}}
faults:
  - {at: {uniform: [60s, 61s]}, restart: {fraction: 1, every: 5s, down: 2s, same_name: true, new_address: true}}
run: {warmup: 60s, duration: 400s}
sweep:
  restart:
    - {name: new-address, label: kill and restart}
    - {name: leave, label: leaves first, set: {faults.0.restart.leave: true}}
    - {name: reclaim, label: reclaim time of 1 s, set: {system.reclaim_after: 1s}}
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
trials: {smoke: 2, standard: 50, full: 400}
measure: [agreement, group_size_end]
tables:
  - name: fast-restart
    title: After a fast rolling restart
    caption: Eight agents restart, and the lists are compared five minutes later.
    rows: [restart, world]
    columns:
      - {label: Still split, value: 100 * (1 - count(agreement) / count(group_size_end)), unit: "% of trials", digits: 0}
      - {label: Members listed, value: mean(group_size_end), digits: 1, interval: true}
values:
  - id: split-memberlist
    value: '100 * (1 - count(by(where(agreement, {world: memberlist}), "restart")) / count(by(where(group_size_end, {world: memberlist}), "restart")))'
    unit: "% of trials"
  - id: split-simulation
    value: '100 * (1 - count(by(where(agreement, {world: simulation}), "restart")) / count(by(where(group_size_end, {world: simulation}), "restart")))'
    unit: "% of trials"

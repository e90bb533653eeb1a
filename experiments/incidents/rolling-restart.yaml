version: 1
title: Every agent is restarted, one at a time
source: {paper: hashicorp-memberlist, section: "state.go, aliveNode"}
question: How can a rolling restart keep every running agent in the cluster?
method: |
  An orchestrator restarts eight agents, one every 20 seconds. Each agent is down for 15 seconds, which is long enough
  to be declared dead, and comes back under the same name. We compare keeping the address with getting a new one, as
  a Kubernetes pod does, and try two remedies: leaving before the restart, and a reclaim time of one second.
worlds: [simulation, memberlist, loopback]
system: {protocol: swim, preset: deployed, members: 8, lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}
network: {latency: {uniform: [200us, 1ms]}}
faults:
  - {at: {uniform: [60s, 61s]}, restart: {fraction: 1, every: 20s, down: 15s, same_name: true, new_address: true}}
run: {warmup: 60s, duration: 400s}
sweep:
  restart:
    - {name: same-address, label: same address, set: {faults.0.restart.new_address: false}}
    - {name: new-address, label: new address}
    - {name: leave, label: "new address, leaves first", set: {faults.0.restart.leave: true}}
    - {name: reclaim, label: "new address, reclaim time of 1 s", set: {system.reclaim_after: 1s}}
trials: {smoke: 2, standard: 50, full: 1000}
measure: [agreement, off_lists, group_size_end]
tables:
  - name: rolling-restart
    title: A rolling restart
    caption: Eight agents restart.
    columns:
      - {label: Median time until lists agree after the last restart, value: median(agreement), unit: s, digits: 1}
      - {label: Time missing from lists, value: 100 * mean(off_lists), unit: "%", digits: 1}
      - {label: Members listed at the end, value: mean(group_size_end), digits: 1}
      - {label: Still split at the end, value: 100 * (1 - count(agreement) / count(group_size_end)), unit: "% of trials", digits: 0}
values:
  - id: split
    value: '100 * (1 - count(by(agreement, "restart")) / count(by(group_size_end, "restart")))'
    unit: "% of trials"
  - {id: new-address, value: 'median(where(agreement, {restart: new-address}))', unit: s}
  - {id: leave, value: 'median(where(agreement, {restart: leave}))', unit: s}
  - {id: reclaim, value: 'median(where(agreement, {restart: reclaim}))', unit: s}

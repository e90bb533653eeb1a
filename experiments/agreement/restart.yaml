id: agreement/restart
version: 1
title: Restarts under the same name, in the simulator and in memberlist
source: {paper: hashicorp-memberlist, section: "state.go, aliveNode and refute"}
question: Does a restarted member refute its own death in the simulator as it does in memberlist?
method: |
  A member of a cluster of six is killed, and restarts 15 s later with the same name and address. It has lost its incarnation
  number, so it must refute the record of its death. In the rolling restart, all six do this in turn, 20 s apart, and each is
  down for 5 s. The tolerance for the time until the lists agree is half a gossip interval. We set the tolerances after seeing
  memberlist's behavior in other trials.
worlds: [simulation, memberlist]
system: {protocol: swim, preset: deployed, members: 6, lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}
network: {latency: {uniform: [200us, 1ms]}}
faults: [{at: {uniform: [20s, 21s]}, restart: {members: 1, down: 15s, same_name: true}}]
run: {warmup: 15s, duration: 170s}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
  restart:
    - {name: one, label: one member}
    - {name: rolling, label: rolling restart, set: {faults.0.restart.members: 6, faults.0.restart.every: 20s, faults.0.restart.down: 5s}}
trials: {smoke: 3, standard: 100, full: 400}
measure: [refutations, agreement, verdicts_on_impaired]
tables:
  - name: restart
    title: Restarts under the same name and address
    rows: [restart, world]
    columns:
      - {label: Refutations, value: mean(refutations), digits: 1, interval: true}
      - {label: Median time until lists agree, value: median(agreement), unit: s, digits: 2, interval: true}
      - {label: Running members marked dead, value: mean(verdicts_on_impaired), digits: 1, interval: true}
claims:
  - id: refutations
    statement: Restarted members refute as often in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(refutations, {world: simulation}), "restart"))'
    measured: 'mean(by(where(refutations, {world: memberlist}), "restart"))'
    kind: absolute
    tolerance: 0.5
    unit: refutations
  - id: agreement
    statement: After a restart, the lists agree as soon in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'median(by(where(agreement, {world: simulation}), "restart"))'
    measured: 'median(by(where(agreement, {world: memberlist}), "restart"))'
    kind: absolute
    tolerance: 0.1
    unit: s
    finding: One likely reason is that a new memberlist process waits a whole gossip interval (0.2 s) before it first gossips.
controls:
  - name: no-refutation
    change: a simulated founder restarts with a higher incarnation number
    set: {system.refute_first_restart: false}
    where: {world: simulation}
    trials: 100
    fails: [refutations]

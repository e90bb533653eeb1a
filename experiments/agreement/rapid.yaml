version: 2
title: The Rapid paper's scenarios, in the simulator and in memberlist
source: {paper: hashicorp-memberlist, section: state.go}
question: Is the simulator a fair substitute for memberlist in our comparisons with Rapid?
method: |
  We scale down detectors/forming, ten-crash, and settling so that the real library can run them. In the four scenarios, 49
  processes join one, five of 50 crash, two receive nothing for 20 s out of every 40, and two lose 80% of incoming packets.

  We fitted no parameters, and set the tolerances before running memberlist. Each simulated trial pools 10 runs. We chose that
  number, the number of trials, which members crash, and how to count flaps after seeing results.

  Packet loss drops only UDP packets, as in the recording. A definition that extends this one inherits that, unless it sets
  network.loss_harms_streams to true.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: deployed
  members: 50
  wire: {codec: memberlist, name_bytes: 8}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [200us, 800us]}, loss_harms_streams: false}
faults: [{at: 10s, crash: {ids: [5, 15, 25, 35, 45]}}]
run: {duration: 90s}
sweep:
  situation:
    - {name: forming, label: 49 join, set: {system.members: 1, run.duration: 30s, faults.0: {at: 10s, join: {members: 49, every: 50ms}}}}
    - {name: crash, label: five crash, set: {run.duration: 60s}}
    - name: deaf
      label: two receive nothing for 20 s of 40
      set:
        faults.0: {at: 10s, rule: {to: {ids: [15, 35]}, block: everything, for: 20s}}
        faults.1: {at: 50s, rule: {to: {ids: [15, 35]}, block: everything, for: 20s}}
    - name: loss
      label: two lose 80 % of what they receive
      set:
        faults.0: {at: 10s, rule: {to: {ids: [15, 35]}, lose: 80%}}
        faults.1: {at: 10s, rule: {to: {ids: [15, 35]}, block: connections}}
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
trials: {smoke: 1, standard: 50, full: 50}
recompute: 12 trials
measure: [group_sizes, verdict_s, flaps, group_size_first_end, sent_mean]
tables:
  - name: rapid
    title: The scenarios of Rapid's paper
    caption: The cluster has 50 members.
    columns:
      - {label: Sizes seen, value: mean(group_sizes), digits: 1, interval: true}
      - {label: Flaps, value: mean(flaps), digits: 1, interval: true}
      - {label: Size at the end, value: mean(group_size_first_end), digits: 1, interval: true}
      - {label: Sent per period, value: mean(sent_mean), unit: messages, digits: 2, interval: true}
claims:
  - id: forming
    statement: While a cluster forms, memberlist's members see as many different sizes as simulated ones
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(group_sizes, {situation: forming, world: simulation}))'
    measured: 'mean(where(group_sizes, {situation: forming, world: memberlist}))'
    kind: relative
    tolerance: 25%
    unit: sizes
  - id: crash
    statement: Half of the cluster has removed five crashed members as soon in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(verdict_s, {situation: crash, world: simulation}))'
    measured: 'mean(where(verdict_s, {situation: crash, world: memberlist}))'
    kind: relative
    tolerance: 10%
    unit: s
  - id: deaf
    statement: Members that receive nothing half of the time flap as often in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(flaps, {situation: deaf, world: simulation}))'
    measured: 'mean(where(flaps, {situation: deaf, world: memberlist}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: loss
    statement: memberlist keeps members that lose 80% of their packets, as the simulator does
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(group_size_first_end, {situation: loss, world: simulation}))'
    measured: 'mean(where(group_size_first_end, {situation: loss, world: memberlist}))'
    kind: absolute
    tolerance: 0.5
    unit: members

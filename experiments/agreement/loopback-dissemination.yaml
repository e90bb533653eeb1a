id: agreement/loopback-dissemination
version: 2
title: Spread of a leave, in the simulator, memberlist and real processes
source: {paper: hashicorp-memberlist, section: state.go}
question: Does an update spread on real processes as fast as in the simulator?
method: |
  This repeats agreement/dissemination with clusters that fit on one machine. We halve all timers to shorten the trials, which
  still leaves them much longer than scheduling delays. The processes are configured like Alertmanager, with no payload in acks.
  Unlike Serf, none of the three implementations announces a leave in advance.

  We set the tolerance before running any process. It is three standard errors of the difference between two means of 6 medians,
  using the standard deviation from agreement/dissemination (0.068 periods). Each simulated trial pools 10 runs. We chose that
  number and the number of trials after seeing trials that aren't counted.

  The real processes shared their machine with one other recording.
worlds: [simulation, memberlist, loopback]
system:
  protocol: swim
  preset: deployed
  protocol_period: 500ms
  ping_timeout: 250ms
  gossip_interval: 100ms
  gossip_to_the_dead: 15s
  push_pull_interval: 15s
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [6s, 6500ms]}, leave: {members: 1}}]
run: {warmup: 5s, duration: 10s}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
    - {name: loopback, label: processes, style: loopback, set: {world: loopback}}
  members: [8, 32]
trials: {smoke: 1, standard: 24, full: 24}
measure: [infection_latency, infection_median, infection_max, infection_missed]
figures:
  - name: loopback-dissemination
    title: Time until the members learn of a leave
    kind: cdf
    y: [infection_latency]
    series: [world]
    facet: members
    levels: {members: "{} members"}
    x_axis: {label: Time since the leave, unit: periods, min: 0, max: 1.2}
tables:
  - name: loopback-dissemination
    title: Time until the members learn of a leave, in protocol periods
    caption: A period lasts 0.5 s.
    rows: [members, world]
    columns:
      - {label: Half of the members, value: mean(infection_median), digits: 3, interval: true}
      - {label: All members (median), value: median(infection_max), digits: 3, interval: true}
      - {label: Missed, value: mean(infection_missed), digits: 2}
claims:
  - id: half
    statement: Half of the real processes learn of a leave as fast as in the simulator, in clusters of 8 and 32
    location: this repository
    known: expected
    expect: 'mean(by(where(infection_median, {world: simulation}), "members"))'
    measured: 'mean(by(where(infection_median, {world: loopback}), "members"))'
    kind: absolute
    tolerance: 0.12
    unit: periods
  - id: memberlist-half
    statement: Half of memberlist's members learn of a leave as fast as in the simulator, in clusters of 8 and 32
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(infection_median, {world: simulation}), "members"))'
    measured: 'mean(by(where(infection_median, {world: memberlist}), "members"))'
    kind: absolute
    tolerance: 0.12
    unit: periods

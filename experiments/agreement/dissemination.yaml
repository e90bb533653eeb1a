id: agreement/dissemination
version: 2
title: Spread of a leave, in the simulator and in memberlist
source: {paper: hashicorp-memberlist, section: state.go}
question: Does an update spread in the simulator as fast as in memberlist?
method: |
  One member leaves gracefully, and we measure how long the update takes to reach each other member. We use a leave because it
  has one source and a known start time, whereas memberlist doesn't report when a suspicion starts. memberlist also reports a
  leave and a death in the same way, so its members count as having missed a leave only if they still list the leaver, or if
  their own suspicion of it timed out. infection_missed is therefore a lower bound with the library, because it doesn't count the
  members that hear of such a death through gossip.

  We set the tolerance before running memberlist. It is three standard errors of the difference between two means of 40 medians,
  using the simulator's standard deviation of 0.068 periods. Each simulated trial pools 10 runs, which we decided after seeing
  the recording.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: deployed
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [30s, 31s]}, leave: {members: 1}}]
run: {warmup: 15s, duration: 50s}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
  members: [8, 32, 128]
trials: {smoke: 3, standard: 40, full: 400}
measure: [infection_latency, infection_median, infection_max, infection_missed]
figures:
  - name: dissemination
    title: Time until the members learn of a leave
    kind: cdf
    y: [infection_latency]
    series: [world]
    facet: members
    levels: {members: "{} members"}
    x_axis: {label: Time since the leave, unit: s, min: 0, max: 1.2}
tables:
  - name: dissemination
    title: Time until the members learn of a leave, in protocol periods
    caption: A period lasts 1 s.
    rows: [members, world]
    columns:
      - {label: Half of the members, value: mean(infection_median), digits: 3, interval: true}
      - {label: All members (median), value: median(infection_max), digits: 3, interval: true}
      - {label: Missed, value: mean(infection_missed), digits: 2}
claims:
  - id: half
    statement: Half of the members learn of a leave as fast in memberlist as in the simulator, in clusters of 8, 32 and 128
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(infection_median, {world: simulation}), "members"))'
    measured: 'mean(by(where(infection_median, {world: memberlist}), "members"))'
    kind: absolute
    tolerance: 0.045
    unit: periods

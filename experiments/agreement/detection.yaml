id: agreement/detection
version: 2
title: Time to detect a crash, in the simulator and in memberlist
source: {paper: hashicorp-memberlist, section: state.go}
question: Does the simulator detect and remove a crashed member as fast as memberlist?
method: |
  One member crashes after 30 s. We measure the time until a probe of it first fails, and until the last member removes it. The
  simulator uses the deployed preset with Lifeguard. HashiCorp's unmodified memberlist runs in virtual time (internal/peer). The
  two share no code, and we fitted no parameters.

  We set the tolerance before running memberlist. It is three standard errors of the difference between two means of 40 trials,
  using the simulator's standard deviation of 1.07 periods. Each simulated trial pools 10 runs. We chose that number and the
  number of trials after seeing trials that aren't counted.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: deployed
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [30s, 31s]}, crash: {members: 1}}]
run: {warmup: 15s, duration: 120s, stop_when: removed}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
  members: [8, 32, 128]
trials: {smoke: 3, standard: 100, full: 400}
recompute: 20 trials
measure: [first_detection, removal, undetected]
figures:
  - name: detection
    title: Time from a crash to its first detection and to its removal by all members
    x: members
    y:
      - {label: removed, value: mean(removal)}
      - {label: detected, value: mean(first_detection)}
    series: [world]
    x_axis: {label: Cluster size, unit: members, scale: log, min: 6, max: 160}
    y_axis: {label: Time since the crash, unit: s, min: 0}
  - name: detection-distribution
    title: Distribution of the time to removal
    kind: cdf
    y: [removal]
    series: [world]
    facet: members
    levels: {members: "{} members"}
    x_axis: {label: Time from the crash to its removal by all members, unit: s}
tables:
  - name: detection
    title: Time to detect and remove a crashed member, in protocol periods
    caption: A period lasts 1 s.
    rows: [members, world]
    columns:
      - {label: First detection, value: mean(first_detection), digits: 2, interval: true}
      - {label: Removal, value: mean(removal), digits: 2, interval: true}
      - {label: Undetected, value: mean(undetected), digits: 2}
claims:
  - id: first-detection
    statement: memberlist detects a crash as fast as the simulator, in clusters of 8, 32 and 128
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(first_detection, {world: simulation}), "members"))'
    measured: 'mean(by(where(first_detection, {world: memberlist}), "members"))'
    kind: absolute
    tolerance: 0.72
    unit: periods
  - id: removal
    statement: All members remove a crashed member as fast in memberlist as in the simulator, in clusters of 8, 32 and 128
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(removal, {world: simulation}), "members"))'
    measured: 'mean(by(where(removal, {world: memberlist}), "members"))'
    kind: absolute
    tolerance: 0.72
    unit: periods
  - id: undetected
    statement: memberlist detects every crash
    location: the library at v0.7.0
    known: expected
    expect: '100 * (1 - mean(where(undetected, {world: simulation})))'
    measured: '100 * (1 - mean(where(undetected, {world: memberlist})))'
    kind: exact
    unit: "% of crashes"

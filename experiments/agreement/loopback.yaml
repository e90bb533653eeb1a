id: agreement/loopback
version: 4
title: Time to detect a crash, in the simulator, memberlist and real processes
source: {paper: hashicorp-memberlist, section: state.go}
question: Do real processes detect and remove a crashed member as fast as the simulator?
method: |
  One member crashes (real processes get SIGKILL). The simulator and the processes share their protocol code and configuration,
  but not their sockets, encoding, scheduling, or clock. The processes add the configured latency themselves. HashiCorp's
  memberlist runs the same configurations in virtual time. A protocol period of 0.5 s keeps trials short.

  We set one tolerance for all comparisons before running any process. It is three standard errors of the difference between two
  means of 6 trials, using the standard deviation from agreement/detection (1.07 periods). Each simulated trial pools 10 runs.
  We chose that number and the 80 trials after seeing other trials, which left two checks inconclusive.

  Other work kept the machine fully busy while we recorded the real processes.
worlds: [simulation, memberlist, loopback]
system:
  protocol: swim
  preset: deployed
  protocol_period: 500ms
  ping_timeout: 250ms
  gossip_interval: 100ms
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [2s, 3s]}, crash: {members: 1}}]
run: {warmup: 1s, duration: 40s, stop_when: removed}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
    - {name: loopback, label: processes, style: loopback, set: {world: loopback}}
  members: [8, 16]
trials: {smoke: 3, standard: 80, full: 80}
measure: [first_detection, removal, undetected, false_positives]
figures:
  - name: loopback
    title: Time from a crash to its first detection and to its removal by all members
    x: members
    y:
      - {label: removed, value: mean(removal)}
      - {label: detected, value: mean(first_detection)}
    series: [world]
    x_axis: {label: Cluster size, unit: members, scale: log, min: 6, max: 20}
    y_axis: {label: Time since the crash, unit: periods, min: 0}
tables:
  - name: loopback
    title: Time to detect and remove a crashed member, in protocol periods
    caption: A period lasts 0.5 s.
    rows: [members, world]
    columns:
      - {label: First detection, value: mean(first_detection), digits: 2, interval: true}
      - {label: Removal, value: mean(removal), digits: 2, interval: true}
      - {label: Undetected, value: mean(undetected), digits: 2}
      - {label: FP, value: mean(false_positives), digits: 2}
claims:
  - id: first-detection
    statement: Real processes detect a crash as fast as the simulator, in clusters of 8 and 16
    location: this repository
    known: expected
    expect: 'mean(by(where(first_detection, {world: simulation}), "members"))'
    measured: 'mean(by(where(first_detection, {world: loopback}), "members"))'
    kind: absolute
    tolerance: 1.85
    unit: periods
  - id: removal
    statement: All real processes remove a crashed member as fast as the simulator's members, in clusters of 8 and 16
    location: this repository
    known: expected
    expect: 'mean(by(where(removal, {world: simulation}), "members"))'
    measured: 'mean(by(where(removal, {world: loopback}), "members"))'
    kind: absolute
    tolerance: 1.85
    unit: periods
  - id: memberlist-removal
    statement: All members of memberlist remove a crashed member as fast as real processes, in clusters of 8 and 16
    location: the library at v0.7.0
    known: expected
    expect: 'mean(by(where(removal, {world: loopback}), "members"))'
    measured: 'mean(by(where(removal, {world: memberlist}), "members"))'
    kind: absolute
    tolerance: 1.85
    unit: periods
  - id: undetected
    statement: Real processes detect every crash
    location: this repository
    known: expected
    expect: '100 * (1 - mean(where(undetected, {world: simulation})))'
    measured: '100 * (1 - mean(where(undetected, {world: loopback})))'
    kind: exact
    unit: "% of crashes"

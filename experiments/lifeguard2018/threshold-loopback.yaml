id: lifeguard2018/threshold-loopback
version: 1
title: One scenario of Table V on 128 real processes
source: {paper: lifeguard2018, table: V}
question: Do 128 real processes detect a stopped member as soon as simulated members, with and without Lifeguard?
method: |
  This is one of the 54 scenarios of lifeguard2018/threshold, with the paper's cluster size and timers. After 15 s, 16 of 128
  members have their messages blocked for 32.8 s. Each member is a process of swim/live on the loopback interface. The simulator
  runs without its calibrated processing costs, and each of its trials pools 5 runs. The published medians cover all 54 scenarios.
  One scenario has too few detections for the table's 99th and 99.9th percentiles.

  The processes share the simulator's protocol code, so they test its clock and network, and not our reading of the paper. We
  committed the claims before recording, but had seen a pilot on a busy machine, whose trials aren't included.
worlds: [simulation, loopback]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  reconnect_interval: 30s
  keep_pace: true
  wire: {codec: memberlist}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false, own_pings_only: false}
faults: [{at: 15s, slow: {members: 16, blocked: 32768ms, normal: 1s, for: 1ms, whole_blocks: true}}]
run: {warmup: 15s, duration: 48s}
sweep:
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
  world:
    - {name: simulation, label: simulator, style: simulation, set: {world: simulation, network.latency: {uniform: [100us, 500us]}, run.pool: 5}}
    - {name: loopback, label: real processes, style: loopback, set: {world: loopback}}
trials: {smoke: 1, standard: 5, full: 5}
measure: [anomaly_detection, anomaly_dissemination, anomaly_detected]
tables:
  - name: first
    title: "Lifeguard, Table V: median seconds until a stopped member is first declared dead"
    rows: [config]
    columns:
      - {label: Real processes, value: 'median(where(anomaly_detection, {world: loopback}))', digits: 2, interval: true}
      - {label: Simulator, value: 'median(where(anomaly_detection, {world: simulation}))', digits: 2}
      - {label: Published, published: [[swim, 12.44], [lifeguard, 12.45]], known: second-hand, digits: 2}
  - name: full
    title: "Lifeguard, Table V: median seconds until all healthy members know"
    rows: [config]
    columns:
      - {label: Real processes, value: 'median(where(anomaly_dissemination, {world: loopback}))', digits: 2, interval: true}
      - {label: Simulator, value: 'median(where(anomaly_dissemination, {world: simulation}))', digits: 2}
      - {label: Published, published: [[swim, 12.9], [lifeguard, 12.91]], known: second-hand, digits: 2}
values:
  - {id: real-swim, value: 'median(where(anomaly_detection, {world: loopback, config: swim}))', digits: 2}
  - {id: simulated-swim, value: 'median(where(anomaly_detection, {world: simulation, config: swim}))', digits: 2}
  - {id: real-lifeguard, value: 'median(where(anomaly_detection, {world: loopback, config: lifeguard}))', digits: 2}
  - {id: simulated-lifeguard, value: 'median(where(anomaly_detection, {world: simulation, config: lifeguard}))', digits: 2}
claims:
  - id: first-swim
    statement: With SWIM, the median time to the first detection is within 10% of the simulator's
    location: our simulator
    known: expected
    expect: 'median(where(anomaly_detection, {world: simulation, config: swim}))'
    measured: 'median(where(anomaly_detection, {world: loopback, config: swim}))'
    kind: relative
    tolerance: 10%
    unit: s
  - id: full-swim
    statement: With SWIM, the median time until all members know is within 10% of the simulator's
    location: our simulator
    known: expected
    expect: 'median(where(anomaly_dissemination, {world: simulation, config: swim}))'
    measured: 'median(where(anomaly_dissemination, {world: loopback, config: swim}))'
    kind: relative
    tolerance: 10%
    unit: s
  - id: published-swim
    statement: With SWIM, the median time to the first detection is within 10% of the published time
    location: table V
    published: 12.44
    known: second-hand
    measured: 'median(where(anomaly_detection, {world: loopback, config: swim}))'
    kind: relative
    tolerance: 10%
    unit: s
  - id: first-lifeguard
    statement: With Lifeguard, the median time to the first detection is within 10% of the simulator's
    location: our simulator
    known: expected
    expect: 'median(where(anomaly_detection, {world: simulation, config: lifeguard}))'
    measured: 'median(where(anomaly_detection, {world: loopback, config: lifeguard}))'
    kind: relative
    tolerance: 10%
    unit: s
  - id: full-lifeguard
    statement: With Lifeguard, the median time until all members know is within 10% of the simulator's
    location: our simulator
    known: expected
    expect: 'median(where(anomaly_dissemination, {world: simulation, config: lifeguard}))'
    measured: 'median(where(anomaly_dissemination, {world: loopback, config: lifeguard}))'
    kind: relative
    tolerance: 10%
    unit: s
  - id: published-lifeguard
    statement: With Lifeguard, the median time to the first detection is within 10% of the published time
    location: table V
    published: 12.45
    known: second-hand
    measured: 'median(where(anomaly_detection, {world: loopback, config: lifeguard}))'
    kind: relative
    tolerance: 10%
    unit: s

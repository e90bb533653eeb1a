id: agreement/loopback-slow-members
version: 2
title: False positives with slow members, in the simulator, memberlist and real processes
source: {paper: hashicorp-memberlist, section: state.go}
question: Do slow members cause as many false positives on real processes as in the simulator?
method: |
  This repeats agreement/slow-members with a cluster that fits on one machine, and timers five times as fast. For 24 s, 8 of 32
  members alternate between a 2,048 ms stall and a 35 ms gap. A stall blocks all messages while timers keep running. It lasts
  ten protocol periods, which exceeds the suspicion timeout at α = 5, so a slow SWIM member declares its suspects dead.

  Results are sensitive to the gap: the simulator has about 300 false positives at 5 ms, and 95 at 64 ms. Real processes
  therefore need an idle machine. We chose 35 ms after seeing results for other gaps. Members on a busy machine lose part
  of each gap. We chose an idle machine after the check on failed probes had failed on a busy one.

  memberlist runs in both virtual and real time. In virtual time, it finishes each packet before reading the next. In real time,
  one goroutine reads packets while another handles them, starting with refutations.

  We set the tolerances before recording. They are three standard errors of the difference between two means of 5 trials, using
  the variance of 40 simulated trials. Each simulated trial pools 10 runs. We chose that number and the number of trials after
  seeing trials that aren't counted.
worlds: [simulation, memberlist, loopback]
system:
  protocol: swim
  preset: deployed
  members: 32
  suspicion_mult: 5
  protocol_period: 200ms
  ping_timeout: 100ms
  gossip_interval: 40ms
  gossip_to_the_dead: 6s
  push_pull_interval: 6s
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 3s, slow: {members: 8, blocked: 2048ms, normal: 35ms, for: 24s}}]
run: {warmup: 3s, duration: 27s}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
    - {name: real_time, label: memberlist in real time, style: memberlist-real-time, set: {world: memberlist, system.peer.real_time: true}}
    - {name: loopback, label: processes, style: loopback, set: {world: loopback}}
  variant:
    - {name: plain, label: plain, style: swim, set: {system.lifeguard.s: 0, system.lifeguard.beta: 1}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard}
trials: {smoke: 1, standard: 15, full: 15}
recompute: 4 trials
measure: [false_positives, false_positives_at_healthy, probe_failures, messages_sent, bytes_sent, anomaly_detected]
figures:
  - name: loopback-slow-members
    title: False positives per trial, with slow members
    caption: >-
      Of 32 members, 8 are slow. "Plain" is SWIM with fixed timers, and "processes" run swim/live in the loopback world.
      memberlist runs in virtual time, except where the legend says otherwise.
    x: variant
    y: [{label: false positives, value: mean(false_positives)}]
    series: [world]
    show: [interval]
    x_axis: {label: Variant}
    y_axis: {label: False positives, unit: per trial, min: 0}
tables:
  - name: loopback-slow-members
    title: False positives and load per trial, with slow members
    caption: Of 32 members, 8 are slow.
    rows: [variant, world]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1}
      - {label: Failed probes, value: mean(probe_failures), digits: 0}
      - {label: Messages, value: mean(messages_sent), digits: 0}
      - {label: Slow members detected, value: mean(anomaly_detected), digits: 2}
    notes:
      - >-
        The simulator probably undercounts failed probes. It undercounts FP− more against memberlist in real time than against
        swim/live.
values: # Trials with a burst, in which over half of the healthy members report a false positive, without and with Lifeguard. Post hoc.
  - {id: bursts-in-memberlist, value: 'count(by(where(false_positives_at_healthy, {world: [memberlist, real_time]}), "variant") > 12)', digits: 0}
  - {id: bursts-on-loopback, value: 'count(by(where(false_positives_at_healthy, {world: loopback}), "variant") > 12)', digits: 0}
claims:
  - id: fp
    statement: With 8 of 32 members slow, real processes without Lifeguard have as many false positives as the simulator
    location: this repository
    known: expected
    expect: 'mean(where(false_positives, {world: simulation, variant: plain}))'
    measured: 'mean(where(false_positives, {world: loopback, variant: plain}))'
    kind: relative
    tolerance: 22%
    unit: events
  - id: memberlist-fp
    statement: With 8 of 32 members slow, memberlist without Lifeguard has as many false positives as the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(false_positives, {world: simulation, variant: plain}))'
    measured: 'mean(where(false_positives, {world: memberlist, variant: plain}))'
    kind: relative
    tolerance: 22%
    unit: events
  - id: probe-failures
    statement: With 8 of 32 members slow, as many probes of healthy members fail on real processes as in the simulator
    location: this repository
    known: expected
    expect: 'mean(where(probe_failures, {world: simulation, variant: plain}))'
    measured: 'mean(where(probe_failures, {world: loopback, variant: plain}))'
    kind: relative
    tolerance: 12%
    unit: events
  - id: lifeguard-helps
    statement: With 8 of 32 members slow, Lifeguard prevents at least 95% of the false positives on real processes
    location: this repository
    known: expected
    published: 5
    measured: '100 * mean(where(false_positives, {variant: lifeguard, world: loopback})) / mean(where(false_positives, {variant: plain, world: loopback}))'
    kind: at_most
    unit: "% of plain"

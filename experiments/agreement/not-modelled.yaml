id: agreement/not-modelled
version: 2
title: Stress tests for memberlist behavior that the simulator omits
source: {paper: hashicorp-memberlist, section: state.go}
question: Do the omissions listed in docs/memberlist.md change any result?
method: |
  Each scenario targets one omission, and has 16 members unless stated otherwise. Each claim tests the ratio of memberlist's
  result to the simulator's. A failed claim shows a difference but doesn't prove its cause. For two differences, another claim
  tests a setting that removes the suspected cause.

  We fixed the scenarios, metrics, and 20% tolerance before running memberlist. We chose those two settings and the 240 trials
  after seeing other trials, which left two checks inconclusive. Each simulated trial pools 10 runs.

  Packet loss drops only UDP packets, as in the recording. A definition that extends this one inherits that, unless it sets
  network.loss_harms_streams to true.
worlds: [simulation, memberlist]
system:
  protocol: swim
  members: 16
  suspicion_mult: 4
  wire: {codec: memberlist, name_bytes: 8}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: false}
faults: [{at: {uniform: [10s, 11s]}, crash: {members: 1}}]
run: {warmup: 9s, duration: 45s}
sweep:
  situation:
    - name: helpers
      label: half of the group has crashed, 30 % loss, no TCP fallback
      set: {system.stream_fallback: false, run.duration: 20s, faults.0: {at: 10s, crash: {members: 8}}, faults.1: {at: 10s, rule: {lose: 30%}}}
    - name: count-soon
      label: 14 of 24 leave, one crashes 5 s later
      set: {system.members: 24, run.duration: 40s, faults.0: {at: 10s, leave: {members: 14}}, faults.1: {at: 15s, crash: {members: 1}}}
    - name: count-late
      label: 14 of 24 leave, one crashes 70 s later
      set: {system.members: 24, run.duration: 105s, faults.0: {at: 10s, leave: {members: 14}}, faults.1: {at: 80s, crash: {members: 1}}}
    - name: late-ack
      label: acks come after the nack, 20 % loss, no TCP fallback
      set: {system.stream_fallback: false, system.ping_timeout: 200ms, system.members: 8, network.latency: {uniform: [110ms, 150ms]}, faults.0: {at: 10s, rule: {lose: 20%}}}
    - name: crash
      label: one crashes
    - name: lost-leave
      label: one leaves, 70 % loss
      set: {run.duration: 20s, faults.0: {at: 10s, leave: {members: 1}}, faults.1: {at: 10s, rule: {lose: 70%}}}
    - name: left
      label: half of the group has left, one crashes
      set: {faults.0: {at: 10s, leave: {members: 8}}, faults.1: {at: 15s, crash: {members: 1}}}
    - name: forgotten
      label: one is paused for 70 s
      set: {run.duration: 150s, faults.0: {at: 10s, pause: {members: 1, for: 70s}}}
  code:
    - {name: preset, label: preset deployed, set: {world: simulation, run.pool: 10, system.preset: deployed}}
    - {name: keys, label: with short_relay and no_gossip_to_left, set: {world: simulation, run.pool: 10, system.preset: deployed, system.short_relay: true, system.no_gossip_to_left: true}}
    - {name: library, label: memberlist v0.7.0, set: {world: memberlist, system.preset: deployed}}
trials: {smoke: 1, standard: 240, full: 240}
recompute: 40 trials
measure: [probe_failures, first_verdict_s, removal, agreement, health_score, sent_mean]
tables:
  - name: not-modelled
    title: Failed probes of running members and load, by scenario
    rows: [situation, code]
    columns:
      - {label: Failed probes, value: mean(probe_failures), digits: 1, interval: true}
      - {label: Sent per period, value: mean(sent_mean), unit: messages, digits: 2, interval: true}
values: # the runs in which a leave reached all lists within the trial's 10 s
  - {id: leave-spread-library, value: '100 * count(where(agreement, {situation: lost-leave, code: library})) / trials(where(agreement, {situation: lost-leave, code: library}))', unit: "%", digits: 0}
  - {id: leave-spread-simulated, value: '100 * count(where(agreement, {situation: lost-leave, code: preset})) / (10 * trials(where(agreement, {situation: lost-leave, code: preset})))', unit: "%", digits: 0}
claims:
  - id: helpers
    statement: With half of the cluster crashed and 30% loss, as many probes of running members fail in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(probe_failures, {situation: helpers, code: library})) / mean(where(probe_failures, {situation: helpers, code: preset}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: count-soon
    statement: Soon after most members have left, a crash is declared as fast in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(first_verdict_s, {situation: count-soon, code: library})) / mean(where(first_verdict_s, {situation: count-soon, code: preset}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: count-late
    statement: Long after most members have left, a crash is declared as fast in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(first_verdict_s, {situation: count-late, code: library})) / mean(where(first_verdict_s, {situation: count-late, code: preset}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: late-ack
    statement: When an indirect prober gets an ack after sending its nack, as many probes fail in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(probe_failures, {situation: late-ack, code: library})) / mean(where(probe_failures, {situation: late-ack, code: preset}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: late-ack-key
    statement: With short_relay, as many probes fail in the simulator as in memberlist where acks come after the nack
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(probe_failures, {situation: late-ack, code: library})) / mean(where(probe_failures, {situation: late-ack, code: keys}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: crash
    statement: A crashed member is removed as fast in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(removal, {situation: crash, code: library})) / mean(where(removal, {situation: crash, code: preset}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: lost-leave
    statement: Under 70% loss, a leave reaches all lists as fast in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(agreement, {situation: lost-leave, code: library})) / mean(where(agreement, {situation: lost-leave, code: preset}))'
    finding: Most runs end before the lists agree, so this ratio compares only the fastest runs.
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: left
    statement: After half of the cluster has left, news of a death spreads as fast in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: '(1 * mean(where(removal, {situation: left, code: library})) - mean(where(first_verdict_s, {situation: left, code: library}))) / (1 * mean(where(removal, {situation: left, code: preset})) - mean(where(first_verdict_s, {situation: left, code: preset})))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: left-key
    statement: With no_gossip_to_left, news of a death spreads as fast in the simulator as in memberlist after half of the cluster has left
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: '(1 * mean(where(removal, {situation: left, code: library})) - mean(where(first_verdict_s, {situation: left, code: library}))) / (1 * mean(where(removal, {situation: left, code: keys})) - mean(where(first_verdict_s, {situation: left, code: keys})))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: forgotten
    statement: A member that was paused for 70 s is back on all lists as fast in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(agreement, {situation: forgotten, code: library})) / mean(where(agreement, {situation: forgotten, code: preset}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: in-step
    statement: News of a death spreads as fast in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: '(1 * mean(where(removal, {situation: crash, code: library})) - mean(where(first_verdict_s, {situation: crash, code: library}))) / (1 * mean(where(removal, {situation: crash, code: preset})) - mean(where(first_verdict_s, {situation: crash, code: preset})))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2
  - id: overtaken
    statement: Probes of a crashed member raise the health score as much in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    published: 1
    measured: 'mean(where(health_score, {situation: crash, code: library})) / mean(where(health_score, {situation: crash, code: preset}))'
    kind: relative
    tolerance: 20%
    unit: times
    digits: 2

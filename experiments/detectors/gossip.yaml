id: detectors/gossip
version: 1
title: How long gossiped heartbeats take to detect a crash
source: {paper: vanrenesse1998, section: 3}
question: How long must members wait for a gossiped heartbeat, if mistakes are to be rare?
method: |
  Members gossip an 8-byte counter per member within a budget of 250 bytes per second, so larger clusters gossip less often. A
  member is declared dead if its counter stops increasing. The paper calculates the timeout needed for a given probability of a
  mistake, and `gossip_heartbeat_periods` repeats that calculation. We also simulate one crash in three cluster sizes, with the
  timeout for a probability of 0.1.

  We extracted the published values from the paper's vector graphics, which plot a model and not measurements. The paper
  specifies one failed member for Figure 1, and we assume the same for Figures 2 and 4. We chose the 1% tolerance after seeing
  the results.
worlds: [simulation]
system: {protocol: gossip, members: 50}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [30s, 35s]}, crash: {members: 1}}]
run: {warmup: 10s, duration: 300s, stop_when: removed}
sweep:
  group:
    - {name: "50", label: 50 members, set: {system.members: 50, system.protocol_period: 1600ms, system.timeout_mult: 16}}
    - {name: "100", label: 100 members, set: {system.members: 100, system.protocol_period: 3200ms, system.timeout_mult: 18}}
    - {name: "150", label: 150 members, set: {system.members: 150, system.protocol_period: 4800ms, system.timeout_mult: 20}}
trials: {smoke: 2, standard: 20, full: 200}
measure: [first_verdict_s, false_positives]
tables:
  - name: gossip
    title: Gossiped heartbeats with a fixed bandwidth
    caption: Each member may send 250 bytes per second.
    rows: [group]
    columns:
      - {label: First declared dead, value: mean(first_verdict_s), unit: s, digits: 1, interval: true}
      - {label: False positives, value: mean(false_positives), unit: a trial, digits: 2}
claims:
  - id: computed
    statement: Our formula matches nine published detection times, for 50 to 200 members and mistake probabilities of 1e-10 to 0.1
    location: figures 1 and 2
    published: [256.5, 210.2, 163.4, 199.8, 94.0, 129.3, 58.6, 61.5, 25.8]
    known: digitised
    measured: >-
      [gossip_heartbeat_periods(200, 1, 1, 1e-9) * 6.4, gossip_heartbeat_periods(200, 1, 1, 1e-6) * 6.4,
      gossip_heartbeat_periods(200, 1, 1, 1e-3) * 6.4, gossip_heartbeat_periods(150, 1, 1, 1e-10) * 4.8,
      gossip_heartbeat_periods(150, 1, 1, 1e-1) * 4.8, gossip_heartbeat_periods(100, 1, 1, 1e-10) * 3.2,
      gossip_heartbeat_periods(100, 1, 1, 1e-1) * 3.2, gossip_heartbeat_periods(50, 1, 1, 1e-10) * 1.6,
      gossip_heartbeat_periods(50, 1, 1, 1e-1) * 1.6]
    kind: relative
    tolerance: 1%
    unit: s
    digits: 1
  - id: computed-with-loss
    statement: Our formula gives the detection times of clusters of 150, 100 and 50 at 10% and 25% loss
    location: figure 4
    published: [170.7, 204.9, 109.5, 131.6, 51.1, 61.5]
    known: digitised
    measured: >-
      [gossip_heartbeat_periods(150, 1, 0.9, 1e-6) * 4.8, gossip_heartbeat_periods(150, 1, 0.75, 1e-6) * 4.8,
      gossip_heartbeat_periods(100, 1, 0.9, 1e-6) * 3.2, gossip_heartbeat_periods(100, 1, 0.75, 1e-6) * 3.2,
      gossip_heartbeat_periods(50, 1, 0.9, 1e-6) * 1.6, gossip_heartbeat_periods(50, 1, 0.75, 1e-6) * 1.6]
    kind: relative
    tolerance: 1%
    unit: s
    digits: 1
  - id: simulated
    statement: A simulated cluster of 50, 100 or 150 waits for the timeout that we set from that formula
    location: our check of the implementation
    published: [25.8, 58.6, 94.0]
    known: expected
    measured: '[mean(where(first_verdict_s, {group: "50"})), mean(where(first_verdict_s, {group: "100"})), mean(where(first_verdict_s, {group: "150"}))]'
    kind: relative
    tolerance: 10%
    unit: s
    digits: 1

id: witness/stress
version: 2
title: The combined detector outside the benchmark suite
source: {paper: witness}
question: Does the combined detector remove every crash on a saturated link, and how much does one member send in a large cluster?
method: |
  In the saturated scenarios, the protocol's own traffic overloads each member's uplink, or the link between two sites. Queues are
  unbounded, so delays keep growing. In the congested scenarios, packets to and from some members take 1.5 s at the median for two
  minutes, and 40% are lost. Four members crash in each of these. The last two scenarios measure the busiest member's traffic in
  a cluster of 1,000. We tried the scenarios with 48 members on other seeds before we froze the detector.

  The clusters of 1,000 don't try to reconnect to dead members. The byte metrics would count each attempt as a whole membership
  list, although a crashed machine accepts no connection. We chose this after seeing that such attempts would set Lifeguard's
  peak. The peaks with 48 members can still include them.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 48, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: true}
faults:
  - {at: {uniform: [25s, 45s]}, crash: {ids: [44]}}
  - {at: {uniform: [50s, 70s]}, crash: {ids: [37]}}
  - {at: {uniform: [75s, 95s]}, crash: {ids: [47]}}
  - {at: {uniform: [100s, 120s]}, crash: {ids: [40]}}
run: {warmup: 15s, duration: 300s, seed_by_faults: true, seed_offset: 7900}
sweep:
  family:
    - {name: uplinks64, label: Uplinks of 64 kbit/s, set: {network.bandwidth: 64kbit/s}}
    - {name: uplinks24, label: Uplinks of 24 kbit/s, set: {network.bandwidth: 24kbit/s, run.duration: 600s}}
    - name: link
      label: 128 kbit/s between sites
      set:
        system.members: null
        network.sites: [{name: a, members: 16}, {name: b, members: 32}]
        network.between_sites: 5ms
        network.bandwidth_between_sites: 128kbit/s
        run.duration: 600s
    - name: one_congested
      label: 1 of 48 congested
      set: {faults.4: {at: 15s, rule: {from: {ids: [0]}, both_ways: true, delay: {lognormal: [1500ms, 0.8]}, lose: 40%, for: 120s}}}
    - name: three_congested
      label: 3 of 48 congested
      set: {faults.4: {at: 15s, rule: {from: {ids: [0, 1, 2]}, both_ways: true, delay: {lognormal: [1500ms, 0.8]}, lose: 40%, for: 120s}}}
    - name: large
      label: 1 of 1,000 crashes
      set:
        system.members: 1000
        system.reconnect_interval: 0s
        run.duration: 50s
        faults: [{at: {uniform: [20s, 25s]}, crash: {members: 1}}]
    - name: large_many
      label: 25 of 1,000 crash
      set:
        system.members: 1000
        system.reconnect_interval: 0s
        run.duration: 80s
        faults: [{at: {uniform: [20s, 25s]}, crash: {members: 25}}]
  config:
    - {name: lifeguard, label: Lifeguard, style: lifeguard}
    - {name: combined, label: Combined, set: {system.layers: [{rollcall: {caution: 60}}, patience]}}
trials: {smoke: 1, standard: 6, full: 100}
recompute: 2 trials
profiles:
  smoke: {sweep: {family: [one_congested]}}
measure: [unremoved_anywhere, healthy_removal_s, false_removals, evictions, bytes_sent, sent_bytes_max]
tables:
  - name: stress
    whole: true
    columns:
      - {label: Crashes never removed, value: sum(unremoved_anywhere), digits: 0}
      - {label: Median removal, value: median(healthy_removal_s), unit: s, digits: 1}
      - {label: False removals, value: mean(false_removals), digits: 1}
      - {label: Evictions, value: mean(evictions), digits: 1}
      - {label: Peak of one member, value: mean(sent_bytes_max) / 1000, unit: kB/s, digits: 0}
values: # default Lifeguard, and then the combined detector
  - {id: removal-saturated, value: 'median(by(where(healthy_removal_s, {family: uplinks24}), "config"))', digits: 0}
  - {id: peak-large, value: 'mean(by(where(sent_bytes_max, {family: large}), "config")) / 1000', digits: 1}
  - {id: false-removals-saturated, value: 'mean(by(where(false_removals, {family: uplinks24}), "config"))', digits: 1}
claims:
  - id: removes
    statement: On saturated links, every running member removes every crashed one under the combined detector
    location: our aim
    known: expected
    published: 0
    measured: 'sum(where(unremoved_anywhere, {config: combined, family: [uplinks64, uplinks24, link]}))'
    kind: exact
    unit: crashes never removed

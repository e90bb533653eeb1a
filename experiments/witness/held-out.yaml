id: witness/held-out
version: 1
title: Witnesses in held-out scenarios
source: {paper: witness}
question: Do Witnesses prevent Lifeguard's false positives, and what do they cost?
method: |
  We chose the fault types and parameter ranges, and a generator (internal/checks/heldout) drew each scenario's cluster size and
  parameters from one seed. Several fault types also appear in witness/tuning with different parameters, and we expected
  Witnesses to lose in the last four. Most faults last two minutes, during which ten members crash, for 1,000 crashes per
  configuration. Packet loss also affects TCP. The tuned baseline comes from witness/tuning, and differs from the benchmark
  suite's baseline.

  We committed the algorithm, scenarios, and claims in advance, having seen one trial per configuration on scenarios from a
  different seed. After seeing results on these seeds, we fixed three bugs in Witnesses, changed the control, added the metric
  for healthy members, and dropped the false positive targets of three scenarios. The two targets for false positives apply only
  where the lan preset has more than one false positive per trial.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 64, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: true}
faults:
  - {at: {uniform: [16s, 27s]}, crash: {members: 1}}
  - {at: {uniform: [28s, 39s]}, crash: {members: 1}}
  - {at: {uniform: [40s, 51s]}, crash: {members: 1}}
  - {at: {uniform: [52s, 63s]}, crash: {members: 1}}
  - {at: {uniform: [64s, 75s]}, crash: {members: 1}}
  - {at: {uniform: [76s, 87s]}, crash: {members: 1}}
  - {at: {uniform: [88s, 99s]}, crash: {members: 1}}
  - {at: {uniform: [100s, 111s]}, crash: {members: 1}}
  - {at: {uniform: [112s, 123s]}, crash: {members: 1}}
  - {at: {uniform: [124s, 135s]}, crash: {members: 1}}
run: {warmup: 15s, duration: 240s}
sweep:
  family:
    - name: blocked
      label: "53 members: 14 blocked, 28 s at a time"
      set:
        system.members: 53
        faults.10: {at: 15s, slow: {members: 14, blocked: 28s, normal: 33ms, per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, backlog: 250, for: 120s}}
    - name: blocked_lossy
      label: "86 members: 19 blocked, 33 s at a time, 11 % loss"
      set:
        system.members: 86
        network.loss: 11%
        faults.10: {at: 15s, slow: {members: 19, blocked: 33s, normal: 237ms, per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, backlog: 250, for: 120s}}
    - name: throttled
      label: "68 members: 14 run 5 ms in 438"
      set:
        system.members: 68
        faults.10: {at: 15s, cpu_exhaustion: {members: 14, run: 5ms, stall: 433ms, per_message: 1685us, backlog: 256, for: 120s}}
    - name: collecting
      label: "88 members: 15 stall for 26 to 52 s"
      set:
        system.members: 88
        faults.10: {at: 15s, cpu_exhaustion: {members: 15, run: {exponential: 22ms}, stall: {uniform: [26s, 52s]}, per_message: 300us, backlog: 256, for: 120s}}
    - name: paused
      label: "82 members: 8 stopped once, 10 to 60 s"
      set:
        system.members: 82
        faults.10: {at: 39s, pause: {members: 1, for: 27s}}
        faults.11: {at: 53s, pause: {members: 1, for: 10s}}
        faults.12: {at: 67s, pause: {members: 1, for: 29s}}
        faults.13: {at: 56s, pause: {members: 1, for: 35s}}
        faults.14: {at: 61s, pause: {members: 1, for: 40s}}
        faults.15: {at: 38s, pause: {members: 1, for: 46s}}
        faults.16: {at: 17s, pause: {members: 1, for: 36s}}
        faults.17: {at: 53s, pause: {members: 1, for: 49s}}
    - name: fast_clocks
      label: "68 members: 5 clocks 4 times too fast"
      set:
        system.members: 68
        faults.10: {at: 15s, clock: {members: 5, speed: 4, for: 120s}}
    - name: delayed
      label: "64 members: 7 send 13 to 26 s late"
      set:
        system.members: 64
        faults.10: {at: 15s, rule: {from: {members: 7}, delay: {uniform: [13s, 26s]}, for: 120s}}
    - name: lossy_senders
      label: "58 members: 2 lose 71 % of what they send"
      set:
        system.members: 58
        faults.10: {at: 15s, rule: {from: {members: 2}, lose: 71%, for: 120s}}
    - name: one_way
      label: "65 members: 9 hear nothing"
      set:
        system.members: 65
        faults.10: {at: 15s, rule: {to: {members: 9}, block: everything, for: 120s}}
    - name: firewall
      label: "76 members: 5 have TCP only"
      set:
        system.members: 76
        faults.10: {at: 15s, rule: {from: {members: 5}, both_ways: true, block: datagrams, for: 120s}}
    - name: rack
      label: "48 members: 7 cut off for 65 s"
      set:
        system.members: 48
        faults.10: {at: 15s, partition: {members: 7, for: 65s}}
    - name: rack_duplicates
      label: "66 members: 6 cut off for 73 s, 33 % duplicates"
      set:
        system.members: 66
        network.duplicate: 33%
        faults.10: {at: 15s, partition: {members: 6, for: 73s}}
    - name: flapping
      label: "70 members: 11 cut off again and again"
      set:
        system.members: 70
        faults.10: {at: 15s, partition: {ids: [0, 1, 7, 8, 14, 20, 31, 48, 57, 59, 67], for: 45s}}
        faults.11: {at: 62s, partition: {ids: [0, 1, 7, 8, 14, 20, 31, 48, 57, 59, 67], for: 30s}}
        faults.12: {at: 93s, partition: {ids: [0, 1, 7, 8, 14, 20, 31, 48, 57, 59, 67], for: 41s}}
    - name: lossy_links
      label: "53 members: 42 % of links lose 61 %"
      set:
        system.members: 53
        faults.10: {at: 15s, rule: {links: 42%, lose: 61%, for: 120s}}
    - name: heavy_loss
      label: "95 members: 46 % loss"
      set:
        system.members: 95
        network.loss: 46%
    - name: long_cut
      label: "67 members: 26 cut off for 179 s"
      set:
        system.members: 67
        faults.10: {at: 15s, partition: {members: 26, for: 179s}}
    - name: most_blocked
      label: "59 members: 35 blocked, 24 s at a time"
      set:
        system.members: 59
        faults.10: {at: 15s, slow: {members: 35, blocked: 24s, normal: 37ms, per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, backlog: 250, for: 120s}}
    - name: most_crash
      label: "48 members: 38 crash at once"
      set:
        system.members: 48
        run.duration: 900s
        faults.0: {at: 15s, crash: {members: 3}}
        faults.1: {at: 15s, crash: {members: 3}}
        faults.2: {at: 15s, crash: {members: 4}}
        faults.3: {at: 15s, crash: {members: 4}}
        faults.4: {at: 15s, crash: {members: 4}}
        faults.5: {at: 15s, crash: {members: 4}}
        faults.6: {at: 15s, crash: {members: 4}}
        faults.7: {at: 15s, crash: {members: 4}}
        faults.8: {at: 15s, crash: {members: 4}}
        faults.9: {at: 15s, crash: {members: 4}}
  config:
    - {name: lan, label: Lifeguard, style: lifeguard}
    - {name: tuned, label: tuned Lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.beta: 12}}
    - {name: witness, label: witnesses, set: {system.preset: witness}}
trials: {smoke: 1, standard: 100, full: 100}
recompute: 20 trials
profiles:
  smoke: {sweep: {family: [one_way, rack]}}
measure: [false_positives, false_positives_at_healthy, own_verdicts_at_healthy, own_verdicts_at_impaired, verdicts_on_impaired, flaps, verdict_s, healthy_removal_s, unremoved, bytes_sent]
tables:
  - name: verdicts
    title: Running members declared dead, per trial
    rows: [family, config]
    columns:
      - {label: Healthy members, value: mean(false_positives), digits: 2, interval: true}
      - {label: Impaired members, value: mean(verdicts_on_impaired), digits: 0, interval: true}
      - {label: Flaps, value: mean(flaps), digits: 1, interval: true}
    notes:
      - >-
        Witnesses prevent 99% of Lifeguard's false positives in 9 of the 14 scenarios in which it has any. They help less in the
        scenario where 95 members lose 46% of their packets, and not at all in long partitions.
  - name: costs
    title: Detection of crashes, and traffic
    rows: [family, config]
    columns:
      - {label: "Declared dead, median", value: median(verdict_s), unit: s, digits: 1}
      - {label: "Removal, median", value: median(healthy_removal_s), unit: s, digits: 1}
      - {label: "Removal, 99th percentile", value: 'quantile(healthy_removal_s, 0.99)', unit: s, digits: 1, interval: true}
      - {label: Not removed, value: 100 * mean(unremoved), unit: "%", digits: 1}
      - {label: Sent, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
values: # lists in the order of the families
  - {id: fp-lan, value: 'mean(by(where(false_positives, {config: lan}), "family"))', digits: 2}
  - {id: fp-tuned, value: 'mean(by(where(false_positives, {config: tuned}), "family"))', digits: 2}
  - {id: fp-witness, value: 'mean(by(where(false_positives, {config: witness}), "family"))', digits: 2}
  - {id: at-healthy-lan, value: 'mean(by(where(false_positives_at_healthy, {config: lan}), "family"))', digits: 2}
  - {id: at-healthy-tuned, value: 'mean(by(where(false_positives_at_healthy, {config: tuned}), "family"))', digits: 2}
  - {id: at-healthy-witness, value: 'mean(by(where(false_positives_at_healthy, {config: witness}), "family"))', digits: 2}
  - {id: impaired-lan, value: 'mean(by(where(verdicts_on_impaired, {config: lan}), "family"))', digits: 0}
  - {id: impaired-tuned, value: 'mean(by(where(verdicts_on_impaired, {config: tuned}), "family"))', digits: 0}
  - {id: impaired-witness, value: 'mean(by(where(verdicts_on_impaired, {config: witness}), "family"))', digits: 0}
  - {id: flaps-lan, value: 'mean(by(where(flaps, {config: lan}), "family"))', digits: 1}
  - {id: flaps-tuned, value: 'mean(by(where(flaps, {config: tuned}), "family"))', digits: 1}
  - {id: flaps-witness, value: 'mean(by(where(flaps, {config: witness}), "family"))', digits: 1}
  - {id: removal-lan, value: 'median(by(where(healthy_removal_s, {config: lan}), "family"))', digits: 1}
  - {id: removal-tuned, value: 'median(by(where(healthy_removal_s, {config: tuned}), "family"))', digits: 1}
  - {id: removal-witness, value: 'median(by(where(healthy_removal_s, {config: witness}), "family"))', digits: 1}
  - {id: tail-lan, value: 'quantile(by(where(healthy_removal_s, {config: lan}), "family"), 0.99)', digits: 1}
  - {id: tail-tuned, value: 'quantile(by(where(healthy_removal_s, {config: tuned}), "family"), 0.99)', digits: 1}
  - {id: tail-witness, value: 'quantile(by(where(healthy_removal_s, {config: witness}), "family"), 0.99)', digits: 1}
  - {id: unremoved-lan, value: 'sum(by(where(unremoved, {config: lan}), "family"))', digits: 0}
  - {id: unremoved-tuned, value: 'sum(by(where(unremoved, {config: tuned}), "family"))', digits: 0}
  - {id: unremoved-witness, value: 'sum(by(where(unremoved, {config: witness}), "family"))', digits: 0}
  - {id: own-healthy-lan, value: 'mean(by(where(own_verdicts_at_healthy, {config: lan}), "family"))', digits: 2}
  - {id: own-impaired-lan, value: 'mean(by(where(own_verdicts_at_impaired, {config: lan}), "family"))', digits: 2}
claims:
  - id: hundredth
    each: family
    statement: "{}: Witnesses have at most 1% of Lifeguard's false positives"
    location: our aim
    known: expected
    published: {blocked: 1, blocked_lossy: 1, throttled: 1, collecting: 1, delayed: 1, lossy_senders: 1, one_way: 1, rack: 1, rack_duplicates: 1, flapping: 1, lossy_links: 1, heavy_loss: 1, long_cut: 1, most_blocked: 1}
    measured: '100 * mean(where(false_positives, {family: {}, config: witness})) / mean(where(false_positives, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: fewer
    each: family
    statement: "{}: Witnesses have fewer false positives than Lifeguard with tuned timeouts"
    location: our aim
    known: expected
    published: {blocked: 100, blocked_lossy: 100, throttled: 100, collecting: 100, delayed: 100, lossy_senders: 100, one_way: 100, rack: 100, rack_duplicates: 100, flapping: 100, lossy_links: 100, heavy_loss: 100, long_cut: 100, most_blocked: 100}
    measured: '100 * mean(where(false_positives, {family: {}, config: witness})) / mean(where(false_positives, {family: {}, config: tuned}))'
    kind: at_most
    unit: "% of tuned Lifeguard"
  - id: verdict
    each: family
    statement: "{}: the median time to declare a crashed member dead is at most 10% longer"
    location: our aim
    known: expected
    published: {blocked: 110, blocked_lossy: 110, throttled: 110, collecting: 110, paused: 110, fast_clocks: 110, delayed: 110, lossy_senders: 110, one_way: 110, firewall: 110, rack: 110, rack_duplicates: 110, flapping: 110, lossy_links: 110, heavy_loss: 110, long_cut: 110, most_blocked: 110, most_crash: 110}
    measured: '100 * median(where(verdict_s, {family: {}, config: witness})) / median(where(verdict_s, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: bytes
    each: family
    statement: "{}: Witnesses send at most 15% more bytes"
    location: our aim
    known: expected
    published: {blocked: 115, blocked_lossy: 115, throttled: 115, collecting: 115, paused: 115, fast_clocks: 115, delayed: 115, lossy_senders: 115, one_way: 115, firewall: 115, rack: 115, rack_duplicates: 115, flapping: 115, lossy_links: 115, heavy_loss: 115, long_cut: 115, most_blocked: 115, most_crash: 115}
    measured: '100 * mean(where(bytes_sent, {family: {}, config: witness})) / mean(where(bytes_sent, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: removal
    each: family
    statement: "{}: all healthy members remove a crashed member within 1.5 times Lifeguard's time under loss, and twice that time when most crash"
    location: our aim
    known: expected
    published: {heavy_loss: 150, lossy_links: 150, most_crash: 200}
    measured: '100 * median(where(healthy_removal_s, {family: {}, config: witness})) / median(where(healthy_removal_s, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
controls:
  - name: no-witnesses
    change: witnesses at 0
    set: {system.witnesses: 0}
    where: {config: witness}
    sweep: {family: [blocked, one_way]}
    trials: 20
    fails: [hundredth-blocked, fewer-one-way]

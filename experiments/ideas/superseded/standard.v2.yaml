id: ideas/standard
extends: witness/held-out@1
version: 2
title: Benchmark suite for failure detection
source: {paper: ideas}
question: Does an extension have fewer false positives or flaps than Lifeguard with timeouts that remove crashed members equally fast?
method: |
  The first 18 scenarios come from witness/held-out. The next six are modeled on reported outages, with parameters that we
  chose. In the last four, some of 40 members stall repeatedly for 300 s. Every scenario includes crashes, and packet loss also
  affects TCP.

  The baseline is Lifeguard at the same 95th percentile of removal time, interpolated from the best of nine settings of α and β.
  No other parameter is tuned. We chose those settings and the scoring rules using the seeds of version 1. This version gets
  different seeds from seed_by_faults.

  Ratios compare geometric means of 1 + count, so they aren't frequencies. The score doesn't penalize extra traffic, or marking
  a running member as having left.
worlds: [simulation, loopback]
run: {seed_by_faults: true}
sweep:
  family:
    # The inherited families get labels that are short enough for a table in a terminal.
    - {name: blocked, extends: blocked, label: "14 of 53 blocked"}
    - {name: blocked_lossy, extends: blocked_lossy, label: "19 of 86 blocked, with loss"}
    - {name: throttled, extends: throttled, label: "14 of 68 throttled"}
    - {name: collecting, extends: collecting, label: "15 of 88 hardly ever run"}
    - {name: paused, extends: paused, label: "8 of 82 paused once"}
    - {name: fast_clocks, extends: fast_clocks, label: "5 of 68 have fast clocks"}
    - {name: delayed, extends: delayed, label: "7 of 64 send late"}
    - {name: lossy_senders, extends: lossy_senders, label: "2 of 58 lose what they send"}
    - {name: one_way, extends: one_way, label: "9 of 65 hear nothing"}
    - {name: firewall, extends: firewall, label: "5 of 76 have TCP only"}
    - {name: rack, extends: rack, label: "7 of 48 cut off"}
    - {name: rack_duplicates, extends: rack_duplicates, label: "6 of 66 cut off, with duplicates"}
    - {name: flapping, extends: flapping, label: "11 of 70 cut off repeatedly"}
    - {name: lossy_links, extends: lossy_links, label: "42 % of links are lossy"}
    - {name: heavy_loss, extends: heavy_loss, label: "46 % loss everywhere"}
    - {name: long_cut, extends: long_cut, label: "26 of 67 cut off for 3 min"}
    - {name: most_blocked, extends: most_blocked, label: "35 of 59 blocked"}
    - {name: most_crash, extends: most_crash, label: "38 of 48 crash at once"}
    # One member reaches both sides of a cut. After Alquraan et al. (OSDI 2018) and Cloudflare's outage of 2 November 2020.
    - name: bridge
      label: "a cut that one member bridges"
      set:
        system.members: null
        network.sites: [{name: left, members: 16}, {name: right, members: 28}, {name: bridge, members: 1}]
        run.duration: 260s
        faults:
          - {at: 15s, rule: {from: {site: left}, to: {site: right}, both_ways: true, block: everything, for: 120s}}
          - {at: {uniform: [30s, 45s]}, crash: {ids: [20]}}
          - {at: {uniform: [55s, 70s]}, crash: {ids: [25]}}
          - {at: {uniform: [80s, 95s]}, crash: {ids: [30]}}
          - {at: {uniform: [105s, 120s]}, crash: {ids: [35]}}
    # A tunnel drops large datagrams and all TCP, while restarts keep updates flowing. After Consul's issue 1212.
    - name: mtu
      label: "12 of 48 lose large packets"
      set:
        system.members: 48
        run.duration: 260s
        faults:
          - {at: 15s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, block: datagrams, larger_than: 400,
              for: 120s}}
          - {at: 15s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, block: connections, for: 120s}}
          - {at: 20s, restart: {ids: [12, 13], down: 1s, same_name: true}}
          - {at: 32s, restart: {ids: [14, 15], down: 1s, same_name: true}}
          - {at: 44s, restart: {ids: [16, 17], down: 1s, same_name: true}}
          - {at: 56s, restart: {ids: [18, 19], down: 1s, same_name: true}}
          - {at: 68s, restart: {ids: [20, 21], down: 1s, same_name: true}}
          - {at: 80s, restart: {ids: [22, 23], down: 1s, same_name: true}}
          - {at: 92s, restart: {ids: [24, 25], down: 1s, same_name: true}}
          - {at: 104s, restart: {ids: [26, 27], down: 1s, same_name: true}}
          - {at: 116s, restart: {ids: [28, 29], down: 1s, same_name: true}}
          - {at: {uniform: [30s, 45s]}, crash: {ids: [40]}}
          - {at: {uniform: [55s, 70s]}, crash: {ids: [41]}}
          - {at: {uniform: [80s, 95s]}, crash: {ids: [42]}}
          - {at: {uniform: [105s, 120s]}, crash: {ids: [43]}}
    # Members join during packet loss, while six founders are short of CPU. After Slack's outage of 4 January 2021.
    - name: scale_out
      label: "48 join 24 during loss"
      set:
        system.members: 24
        run.duration: 260s
        faults:
          - {at: 15s, rule: {lose: 25%, for: 120s}}
          - {at: 15s, cpu_exhaustion: {members: 6, run: {exponential: 30ms}, stall: {exponential: 6s}, per_message: 500us,
              backlog: 256, for: 120s}}
          - {at: 30s, join: {members: 48, every: 500ms, via: random}}
          - {at: {uniform: [40s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [65s, 80s]}, crash: {members: 1}}
          - {at: {uniform: [90s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [115s, 130s]}, crash: {members: 1}}
    # A network card drops all that comes in. After Bailis and Kingsbury, The Network is Reliable (2014).
    - name: small
      label: "1 of 5 hears nothing"
      set:
        system.members: 5
        run.duration: 260s
        faults:
          - {at: {uniform: [15s, 20s]}, rule: {to: {ids: [0]}, block: everything, for: 45s}}
          - {at: {uniform: [110s, 115s]}, rule: {to: {ids: [0]}, block: everything, for: 45s}}
          - {at: {uniform: [120s, 135s]}, crash: {ids: [1]}}
    # A power failure overloads the survivors. After Gunawi et al., Fail-Slow at Scale (FAST 2018).
    - name: two_faults
      label: "mass crash, then overload"
      set:
        system.members: 60
        run.duration: 300s
        faults:
          - {at: 20s, crash: {members: 20}}
          - {at: 23s, cpu_exhaustion: {members: 14, run: {exponential: 100ms}, stall: {uniform: [2s, 20s]}, per_message: 1ms,
              backlog: 256, for: 120s}}
          - {at: 30s, rule: {from: {members: 3}, both_ways: true, lose: 80%, for: 110s}}
          - {at: {uniform: [60s, 75s]}, crash: {members: 1}}
          - {at: {uniform: [100s, 115s]}, crash: {members: 1}}
    # A region loses its uplink. After GitHub's outage of 21 October 2018. All sites are 70 ms apart, one way, so no dataset is needed.
    - name: wan
      label: "1 of 5 regions cut off"
      set:
        system.preset: wan
        system.members: null
        network.sites: [{name: a, members: 5}, {name: b, members: 5}, {name: c, members: 5}, {name: d, members: 5}, {name: e, members: 5}]
        network.between_sites: 70ms
        network.loss: 1%
        run.warmup: 30s
        run.duration: 1200s
        faults:
          - {at: 60s, partition: {site: a, for: 43s}}
          - {at: 150s, rule: {from: {site: a}, both_ways: true, lose: 60%, for: 150s}}
          - {at: 300s, partition: {site: a, for: 300s}}
          - {at: {uniform: [70s, 85s]}, crash: {ids: [6]}}
          - {at: {uniform: [200s, 215s]}, crash: {ids: [11]}}
          - {at: {uniform: [350s, 365s]}, crash: {ids: [16]}}
          - {at: {uniform: [500s, 515s]}, crash: {ids: [21]}}
    # Members stall, and run normally in between.
    - name: collections
      label: "5 of 40 collect garbage"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, cpu_exhaustion: {members: 5, preset: garbage_collection, per_message: 100us, backlog: 256, for: 300s}}
    - name: swapping
      label: "6 of 40 swap"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        network.loss: 3%
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, cpu_exhaustion: {members: 6, run: {exponential: 8s}, stall: {lognormal: [20s, 0.8]}, per_message: 2ms,
              backlog: 128, for: 300s}}
    - name: blocked_by_turns
      label: "6 of 40 blocked by turns"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, slow: {members: 6, blocked: 25s, normal: 4s, per_message: 80us, backlog: 250, for: 300s}}
    - name: frozen
      label: "4 of 40 machines freeze"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        network.hosts.stall: machine
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, cpu_exhaustion: {members: 4, run: {uniform: [10s, 50s]}, stall: {uniform: [10s, 40s]}, per_message: 100us,
              backlog: 1, for: 300s}}
  config:
    - null # none of the inherited variants
    - {name: lifeguard, label: Lifeguard, style: lifeguard}
    # The other settings of the rival expect two confirmations whatever α is, as the default does.
    - {name: a1b60, set: {system.suspicion_mult: 1, system.lifeguard: {beta: 60, k_from_alpha: false, k: 2}}}
    - {name: a2b30, set: {system.suspicion_mult: 2, system.lifeguard: {beta: 30, k_from_alpha: false, k: 2}}}
    - {name: a2b60, set: {system.suspicion_mult: 2, system.lifeguard: {beta: 60, k_from_alpha: false, k: 2}}}
    - {name: a2b100, set: {system.suspicion_mult: 2, system.lifeguard: {beta: 100, k_from_alpha: false, k: 2}}}
    - {name: a3b15, set: {system.suspicion_mult: 3, system.lifeguard: {beta: 15, k_from_alpha: false, k: 2}}}
    - {name: a4b60, set: {system.suspicion_mult: 4, system.lifeguard: {beta: 60, k_from_alpha: false, k: 2}}}
    - {name: a12b15, set: {system.suspicion_mult: 12, system.lifeguard: {beta: 15, k_from_alpha: false, k: 2}}}
    - {name: a40b6, set: {system.suspicion_mult: 40, system.lifeguard: {beta: 6, k_from_alpha: false, k: 2}}}
    - {name: witness, label: witnesses, set: {system.witnesses: 3}}
trials: {smoke: 1, standard: 12, full: 120}
recompute: 2 trials
profiles:
  smoke: {sweep: {family: [one_way, swapping]}}
measure: [false_positives, false_positives_at_healthy, flaps, verdict_s, healthy_removal_s, unremoved, bytes_sent]
comparison:
  variants: config
  families: family
  rival: [lifeguard, a1b60, a2b30, a2b60, a2b100, a3b15, a4b60, a12b15, a40b6]
  delay: healthy_removal_s
  quantile: 0.95
  counts: [false_positives, flaps]
  costs: [bytes_sent]
  veto: unremoved
  margin: 0.01
  family_margin: 0.2 # added after the first results, because a small family has under 1 % of all crashes
  simulation_only: [network.loss_harms_streams]
tables: null

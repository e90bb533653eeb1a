id: witness/further
version: 1
title: Witnesses in small clusters and six more scenarios
source: {paper: witness}
question: Do Witnesses still prevent false positives in scenarios designed to defeat them?
method: |
  These scenarios look for weaknesses, and have no targets. We chose them after seeing witness/held-out, and had seen their
  results when we wrote this definition. They are modeled on published outages, with parameters that we chose.

  In `three`, `five`, and `seven`, one server drops all incoming traffic twice for 45 s. In `scale_out`, the cluster triples at
  25% packet loss while six original members are starved of CPU. In the bridge scenarios, 16 members can't reach 28 others for
  120 s, while some members can reach both sides. In `wan`, one of five regions is partitioned for 43 s, then loses 60% of its
  packets, and is then partitioned for 300 s. In `two_faults`, a third of the cluster loses power, and some survivors are
  overloaded. In `mtu`, a tunnel drops all TCP traffic and UDP packets over 400 bytes during a rolling restart.
worlds: [simulation]
system: {protocol: swim, preset: lan, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}}
network: {loss_harms_streams: true}
faults:
  - {at: {uniform: [15s, 20s]}, rule: {to: {ids: [0]}, block: everything, for: 45s}}
  - {at: {uniform: [110s, 115s]}, rule: {to: {ids: [0]}, block: everything, for: 45s}}
  - {at: {uniform: [120s, 135s]}, crash: {ids: [1]}}
run: {warmup: 15s, duration: 260s}
sweep:
  family:
    - name: three
      label: "3 members: one hears nothing at times"
      set:
        network.latency: {uniform: [100us, 500us]}
        system.members: 3
    - name: five
      label: "5 members: one hears nothing at times"
      set:
        network.latency: {uniform: [100us, 500us]}
        system.members: 5
    - name: seven
      label: "7 members: one hears nothing at times"
      set:
        network.latency: {uniform: [100us, 500us]}
        system.members: 7
    - name: scale_out
      label: "24 members: 48 join under loss and overload"
      set:
        network.latency: {uniform: [100us, 500us]}
        system.members: 24
        faults.0: {at: 15s, rule: {lose: 25%, for: 120s}}
        faults.1: {at: 15s, cpu_exhaustion: {members: 6, run: {exponential: 30ms}, stall: {exponential: 6s}, per_message: 500us, backlog: 256, for: 120s}}
        faults.2: {at: 30s, join: {members: 48, every: 500ms, via: random}}
        faults.3: {at: {uniform: [40s, 55s]}, crash: {members: 1}}
        faults.4: {at: {uniform: [65s, 80s]}, crash: {members: 1}}
        faults.5: {at: {uniform: [90s, 105s]}, crash: {members: 1}}
        faults.6: {at: {uniform: [115s, 130s]}, crash: {members: 1}}
    - name: one_bridge
      label: "45 members: a cut with one bridge"
      set:
        network.latency: {uniform: [100us, 500us]}
        network.sites: [{name: left, members: 16}, {name: right, members: 28}, {name: bridge, members: 1}]
        faults.0: {at: 15s, rule: {from: {site: left}, to: {site: right}, both_ways: true, block: everything, for: 120s}}
        faults.1: {at: {uniform: [30s, 45s]}, crash: {ids: [20]}}
        faults.2: {at: {uniform: [55s, 70s]}, crash: {ids: [25]}}
        faults.3: {at: {uniform: [80s, 95s]}, crash: {ids: [30]}}
        faults.4: {at: {uniform: [105s, 120s]}, crash: {ids: [35]}}
    - name: four_bridges
      label: "48 members: a cut with four bridges"
      set:
        network.latency: {uniform: [100us, 500us]}
        network.sites: [{name: left, members: 16}, {name: right, members: 28}, {name: bridge, members: 4}]
        faults.0: {at: 15s, rule: {from: {site: left}, to: {site: right}, both_ways: true, block: everything, for: 120s}}
        faults.1: {at: {uniform: [30s, 45s]}, crash: {ids: [20]}}
        faults.2: {at: {uniform: [55s, 70s]}, crash: {ids: [25]}}
        faults.3: {at: {uniform: [80s, 95s]}, crash: {ids: [30]}}
        faults.4: {at: {uniform: [105s, 120s]}, crash: {ids: [35]}}
    - name: wan
      label: "25 members: a region loses its uplink"
      set:
        system.preset: wan
        network.dataset: aws2025
        network.loss: 1%
        network.sites: [{name: sa-east-1, members: 5}, {name: us-east-1, members: 5}, {name: us-west-2, members: 5}, {name: eu-west-1, members: 5}, {name: ap-southeast-2, members: 5}]
        run.warmup: 30s
        run.duration: 1200s
        faults.0: {at: 60s, partition: {site: sa-east-1, for: 43s}}
        faults.1: {at: 150s, rule: {from: {site: sa-east-1}, both_ways: true, lose: 60%, for: 150s}}
        faults.2: {at: 300s, partition: {site: sa-east-1, for: 300s}}
        faults.3: {at: {uniform: [70s, 85s]}, crash: {ids: [6]}}
        faults.4: {at: {uniform: [200s, 215s]}, crash: {ids: [11]}}
        faults.5: {at: {uniform: [350s, 365s]}, crash: {ids: [16]}}
        faults.6: {at: {uniform: [500s, 515s]}, crash: {ids: [21]}}
    - name: two_faults
      label: "60 members: 20 crash, then 14 stall"
      set:
        network.latency: {uniform: [100us, 500us]}
        system.members: 60
        run.duration: 300s
        faults.0: {at: 20s, crash: {members: 20}}
        faults.1: {at: 23s, cpu_exhaustion: {members: 14, run: {exponential: 100ms}, stall: {uniform: [2s, 20s]}, per_message: 1ms, backlog: 256, for: 120s}}
        faults.2: {at: 30s, rule: {from: {members: 3}, both_ways: true, lose: 80%, for: 110s}}
        faults.3: {at: {uniform: [60s, 75s]}, crash: {members: 1}}
        faults.4: {at: {uniform: [100s, 115s]}, crash: {members: 1}}
    - name: mtu
      label: "48 members: 12 lose large datagrams"
      set:
        network.latency: {uniform: [100us, 500us]}
        system.members: 48
        faults.0: {at: 15s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, block: datagrams, larger_than: 400, for: 120s}}
        faults.1: {at: 15s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, block: connections, for: 120s}}
        faults.2: {at: 20s, restart: {ids: [12, 13], down: 1s, same_name: true}}
        faults.3: {at: 32s, restart: {ids: [14, 15], down: 1s, same_name: true}}
        faults.4: {at: 44s, restart: {ids: [16, 17], down: 1s, same_name: true}}
        faults.5: {at: 56s, restart: {ids: [18, 19], down: 1s, same_name: true}}
        faults.6: {at: 68s, restart: {ids: [20, 21], down: 1s, same_name: true}}
        faults.7: {at: 80s, restart: {ids: [22, 23], down: 1s, same_name: true}}
        faults.8: {at: 92s, restart: {ids: [24, 25], down: 1s, same_name: true}}
        faults.9: {at: 104s, restart: {ids: [26, 27], down: 1s, same_name: true}}
        faults.10: {at: 116s, restart: {ids: [28, 29], down: 1s, same_name: true}}
        faults.11: {at: {uniform: [30s, 45s]}, crash: {ids: [40]}}
        faults.12: {at: {uniform: [55s, 70s]}, crash: {ids: [41]}}
        faults.13: {at: {uniform: [80s, 95s]}, crash: {ids: [42]}}
        faults.14: {at: {uniform: [105s, 120s]}, crash: {ids: [43]}}
  config:
    - {name: lan, label: Lifeguard, style: lifeguard}
    - {name: b12, label: "Lifeguard, β = 12", set: {system.lifeguard.beta: 12}}
    - {name: b30, label: "Lifeguard, β = 30", set: {system.lifeguard.beta: 30}}
    - {name: witness, label: witnesses, set: {system.witnesses: 3}}
trials: {smoke: 1, standard: 30, full: 300}
recompute: 4 trials
profiles:
  smoke: {sweep: {family: [five]}}
measure: [false_positives, false_positives_at_healthy, flaps, verdict_s, healthy_removal_s]
tables:
  - name: further
    title: False positives per trial, and the detection of crashes
    rows: [family, config]
    columns:
      - {label: False positives, value: mean(false_positives), digits: 1, interval: true}
      - {label: Reported by healthy members, value: mean(false_positives_at_healthy), digits: 1, interval: true}
      - {label: Flaps, value: mean(flaps), digits: 1}
      - {label: "Declared dead, median", value: median(verdict_s), unit: s, digits: 1, interval: true}
      - {label: "Removal, 95th percentile", value: 'quantile(healthy_removal_s, 0.95)', unit: s, digits: 1}
values: # lists in the order of the families
  - {id: fp-lan, value: 'mean(by(where(false_positives, {config: lan}), "family"))', digits: 1}
  - {id: fp-b12, value: 'mean(by(where(false_positives, {config: b12}), "family"))', digits: 1}
  - {id: fp-b30, value: 'mean(by(where(false_positives, {config: b30}), "family"))', digits: 1}
  - {id: fp-witness, value: 'mean(by(where(false_positives, {config: witness}), "family"))', digits: 1}
  - {id: at-healthy-lan, value: 'mean(by(where(false_positives_at_healthy, {config: lan}), "family"))', digits: 1}
  - {id: at-healthy-witness, value: 'mean(by(where(false_positives_at_healthy, {config: witness}), "family"))', digits: 1}
  # Both medians are 0 in the first scenario. The added nanosecond makes that 100%, instead of undefined.
  - id: verdict
    value: '100 * (median(by(where(verdict_s, {config: witness}), "family")) + 1e-9) / (median(by(where(verdict_s, {config: lan}), "family")) + 1e-9)'
    digits: 0

id: witness/patience
version: 1
title: Patience in held-out scenarios
source: {paper: witness}
question: Do stalled members flap less with Patience, and how much later are crashes declared?
method: |
  We chose the fault types and parameter ranges, and a generator (internal/checks/heldout) drew each scenario's cluster size and
  parameters from one seed. We used most of these fault types, with different parameters, while designing Patience, and expected
  it to lose in the last six.

  Each fault lasts three minutes, during which four members crash. A crashed machine is silent, whereas a crashed process's
  kernel refuses connections. Only Patience can tell the difference, so only Patience runs with both. With α = 40, Lifeguard's
  minimum timeout is as long as Patience waits, except in the five-member cluster, where it is 40 s.

  We committed the algorithm, its constants, the generator, and the claims in advance, having seen one trial per configuration
  on scenarios from a different seed. We fixed bugs after seeing results on these seeds, so this isn't a test on unseen seeds.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 40, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: true}
faults: [{at: {uniform: [20s, 180s]}, crash: {members: 1}}]
run: {warmup: 15s, duration: 330s}
sweep:
  family:
    - name: collecting
      label: "42 members: 5 stall for 15 to 30 s"
      set:
        system.members: 42
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, cpu_exhaustion: {members: 5, run: {exponential: 8s}, stall: {uniform: [15s, 30s]}, per_message: 200us, backlog: 256, for: 180s}}
    - name: swapping
      label: "42 members: 4 stall for about 25 s, 3 % loss"
      set:
        system.members: 42
        network.loss: 3%
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, cpu_exhaustion: {members: 4, run: {exponential: 4s}, stall: {lognormal: [25s, 0.7]}, per_message: 2ms, backlog: 128, for: 180s}}
    - name: blocked
      label: "45 members: 5 blocked, 22 s at a time"
      set:
        system.members: 45
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, slow: {members: 5, blocked: 22s, normal: 2873ms, per_message: 80us, backlog: 250, for: 180s}}
    - name: small
      label: "5 members: 1 stall for 15 to 30 s"
      set:
        system.members: 5
        faults.1: {at: 15s, cpu_exhaustion: {members: 1, run: {exponential: 20s}, stall: {uniform: [15s, 30s]}, per_message: 200us, backlog: 256, for: 180s}}
    - name: stalls_and_cut
      label: "36 members: 3 stall for 17 to 34 s, 1 cut off"
      set:
        system.members: 36
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, cpu_exhaustion: {members: 3, run: {exponential: 6s}, stall: {uniform: [17s, 34s]}, per_message: 200us, backlog: 256, for: 180s}}
        faults.5: {at: 100s, partition: {members: 1, for: 50s}}
    - name: lossy_receivers
      label: "39 members: 3 lose 95 % of what comes"
      set:
        system.members: 39
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, rule: {to: {members: 3}, lose: 95%, for: 180s}}
    - name: heavy_loss
      label: "32 members: 37 % loss"
      set:
        system.members: 32
        network.loss: 37%
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
    - name: hung
      label: "45 members: 2 hang for good"
      set:
        system.members: 45
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, slow: {members: 2, blocked: 400s, normal: 1s, for: 400s}}
    - name: proxy
      label: "39 members: 5 stall for 23 to 46 s, behind proxies"
      set:
        system.members: 39
        network.hosts.proxy: true
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, cpu_exhaustion: {members: 5, run: {exponential: 7s}, stall: {uniform: [23s, 46s]}, per_message: 200us, backlog: 256, for: 180s}}
    - name: many_stalled
      label: "45 members: 21 stall for 10 to 20 s"
      set:
        system.members: 45
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, cpu_exhaustion: {members: 21, run: {exponential: 10s}, stall: {uniform: [10s, 20s]}, per_message: 200us, backlog: 256, for: 180s}}
    - name: short_queue
      label: "33 members: 4 stall for 20 to 40 s, accept queue of 12"
      set:
        system.members: 33
        network.hosts.accept_queue: 12
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, cpu_exhaustion: {members: 4, run: {exponential: 20s}, stall: {uniform: [20s, 40s]}, per_message: 200us, backlog: 256, for: 180s}}
    - name: frozen
      label: "36 members: 3 stall for 16 to 32 s, whole machines"
      set:
        system.members: 36
        network.hosts.stall: machine
        faults.1: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.2: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.3: {at: {uniform: [20s, 180s]}, crash: {members: 1}}
        faults.4: {at: 15s, cpu_exhaustion: {members: 3, run: {exponential: 15s}, stall: {uniform: [16s, 32s]}, per_message: 200us, backlog: 256, for: 180s}}
    - name: most_crash
      label: "47 members: 30 crash at once"
      set:
        system.members: 47
        run.duration: 900s
        faults.0: {at: 15s, crash: {members: 7}}
        faults.1: {at: 15s, crash: {members: 7}}
        faults.2: {at: 15s, crash: {members: 8}}
        faults.3: {at: 15s, crash: {members: 8}}
  config:
    - {name: lan, label: Lifeguard, style: lifeguard}
    - {name: a16, label: "Lifeguard, α = 16", set: {system.suspicion_mult: 16, system.lifeguard: {k_from_alpha: false, k: 2}}}
    - {name: a40, label: "Lifeguard, α = 40", set: {system.suspicion_mult: 40, system.lifeguard: {k_from_alpha: false, k: 2}}}
    - {name: witness, label: witnesses, set: {system.preset: witness}}
    - {name: patient, label: "patience, machines crash", set: {system.preset: patient}}
    - {name: refusing, label: "patience, processes crash", set: {system.preset: patient, network.hosts.crash: process}}
trials: {smoke: 1, standard: 20, full: 100}
recompute: 8 trials
profiles:
  smoke: {sweep: {family: [small]}}
measure: [flaps, false_positives, false_positives_at_healthy, verdict_s, unremoved, stall_known_s, anomaly_dissemination, bytes_sent]
tables:
  - name: patience
    title: Flaps and false positives per trial, and time to declare a crashed member dead
    rows: [family, config]
    columns:
      - {label: Flaps, value: mean(flaps), digits: 1, interval: true}
      - {label: False positives, value: mean(false_positives), digits: 1, interval: true}
      - {label: "Declared dead, median", value: median(verdict_s), unit: s, digits: 1, interval: true}
      - {label: Not removed, value: 100 * mean(unremoved), unit: "%", digits: 1}
      - {label: Sent, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
    notes:
      - >-
        Together with Witnesses, Patience stops stalled members from flapping. A permanently hung process is declared dead after
        68.7 s instead of 8.6 s.
    # results: witness/patience.hang-declared-patient .hang-declared-lan
values: # lists in the order of the families
  - {id: flaps-lan, value: 'mean(by(where(flaps, {config: lan}), "family"))', digits: 1}
  - {id: flaps-a16, value: 'mean(by(where(flaps, {config: a16}), "family"))', digits: 1}
  - {id: flaps-a40, value: 'mean(by(where(flaps, {config: a40}), "family"))', digits: 1}
  - {id: flaps-witness, value: 'mean(by(where(flaps, {config: witness}), "family"))', digits: 1}
  - {id: flaps-patient, value: 'mean(by(where(flaps, {config: patient}), "family"))', digits: 1}
  - {id: verdict-lan, value: 'median(by(where(verdict_s, {config: lan}), "family"))', digits: 1}
  - {id: verdict-a16, value: 'median(by(where(verdict_s, {config: a16}), "family"))', digits: 1}
  - {id: verdict-a40, value: 'median(by(where(verdict_s, {config: a40}), "family"))', digits: 1}
  - {id: verdict-witness, value: 'median(by(where(verdict_s, {config: witness}), "family"))', digits: 1}
  - {id: verdict-patient, value: 'median(by(where(verdict_s, {config: patient}), "family"))', digits: 1}
  - {id: verdict-refusing, value: 'median(by(where(verdict_s, {config: refusing}), "family"))', digits: 1}
  - {id: fp-lan, value: 'mean(by(where(false_positives, {config: lan}), "family"))', digits: 1}
  - {id: fp-witness, value: 'mean(by(where(false_positives, {config: witness}), "family"))', digits: 1}
  - {id: fp-patient, value: 'mean(by(where(false_positives, {config: patient}), "family"))', digits: 1}
  - {id: bytes, value: '100 * mean(by(where(bytes_sent, {config: patient}), "family")) / mean(by(where(bytes_sent, {config: lan}), "family"))', digits: 0}
  - {id: hang-known-lan, value: 'median(where(stall_known_s, {family: hung, config: lan}))', digits: 1}
  - {id: hang-declared-lan, value: 'median(where(anomaly_dissemination, {family: hung, config: lan}))', digits: 1}
  - {id: hang-known-patient, value: 'median(where(stall_known_s, {family: hung, config: patient}))', digits: 1}
  - {id: hang-declared-patient, value: 'median(where(anomaly_dissemination, {family: hung, config: patient}))', digits: 1}
claims:
  - id: tenth
    each: family
    statement: "{}: Patience has at most 10% of Lifeguard's flaps"
    location: our aim
    known: expected
    published: {collecting: 10, swapping: 10, blocked: 10, small: 10, stalls_and_cut: 10, proxy: 10, many_stalled: 10, short_queue: 10, frozen: 10}
    measured: '100 * mean(where(flaps, {family: {}, config: patient})) / mean(where(flaps, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: machine
    each: family
    statement: "{}: the median time to declare a crashed machine dead is at most 15% longer"
    location: our aim
    known: expected
    published: {collecting: 115, swapping: 115, blocked: 115, small: 115, stalls_and_cut: 115, lossy_receivers: 115, heavy_loss: 115, hung: 115, proxy: 115, many_stalled: 115, short_queue: 115, frozen: 115, most_crash: 115}
    measured: '100 * median(where(verdict_s, {family: {}, config: patient})) / median(where(verdict_s, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: process
    each: family
    statement: "{}: the median time to declare a crashed process dead is at most 15% longer"
    location: our aim
    known: expected
    published: {collecting: 115, swapping: 115, blocked: 115, small: 115, stalls_and_cut: 115, lossy_receivers: 115, heavy_loss: 115, hung: 115, proxy: 115, many_stalled: 115, short_queue: 115, frozen: 115, most_crash: 115}
    measured: '100 * median(where(verdict_s, {family: {}, config: refusing})) / median(where(verdict_s, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: no-more
    each: family
    statement: "{}: Patience has no more false positives than Witnesses alone"
    location: our aim
    known: expected
    published: {collecting: 0, swapping: 0, blocked: 0, small: 0, stalls_and_cut: 0, lossy_receivers: 0, heavy_loss: 0, hung: 0, proxy: 0, many_stalled: 0, short_queue: 0, frozen: 0, most_crash: 0}
    measured: 'mean(where(false_positives, {family: {}, config: patient})) - mean(where(false_positives, {family: {}, config: witness}))'
    kind: at_most
    unit: "more a trial"
  - id: told
    each: family
    statement: "{}: every healthy member learns of a stall by the time Lifeguard would declare the stalled member dead"
    location: our aim
    known: expected
    published: {collecting: 100, blocked: 100, small: 100, hung: 100}
    measured: '100 * median(where(stall_known_s, {family: {}, config: patient})) / median(where(stall_known_s, {family: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
controls:
  - name: no-patience
    change: patience off
    set: {system.layers: [{patience: false}]}
    where: {config: patient}
    sweep: {family: [collecting, blocked]}
    trials: 10
    fails: [tenth-collecting, tenth-blocked]

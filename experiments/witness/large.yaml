id: witness/large
version: 1
title: Witnesses among 1,000 members
source: {paper: witness}
question: Do the gain and the cost stay the same in a large cluster?
method: |
  Either ten of 1,000 members crash during another fault, or 100 crash at once. Timeouts grow with cluster size, so we use
  longer stalls and partitions than in the smaller clusters. We committed the configurations and claims before running them,
  together with witness/held-out.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 1000, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: true}
faults:
  - {at: {uniform: [10s, 40s]}, crash: {members: 5}}
  - {at: {uniform: [40s, 70s]}, crash: {members: 5}}
run: {warmup: 5s, duration: 130s}
sweep:
  fault:
    - {name: cut, label: 10 cut off for 90 s, set: {faults.2: {at: 5s, partition: {members: 10, for: 90s}}}}
    - {name: mute, label: 10 are not heard for 90 s, set: {faults.2: {at: 5s, rule: {from: {members: 10}, block: everything, for: 90s}}}}
    - {name: crash, label: 100 crash at once, set: {faults.0: {at: 10s, crash: {members: 50}}, faults.1: {at: 10s, crash: {members: 50}}, run.duration: 90s}}
  config:
    - {name: lan, label: Lifeguard, style: lifeguard}
    - {name: tuned, label: tuned Lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.beta: 12}}
    - {name: witness, label: witnesses, set: {system.preset: witness}}
trials: {smoke: 1, standard: 5, full: 100}
recompute: 1 trial
profiles:
  smoke: {set: {system.members: 200}, sweep: {fault: [cut]}}
measure: [false_positives, verdict_s, healthy_removal_s, bytes_sent]
tables:
  - name: large
    title: A large cluster, per trial
    caption: The cluster has 1,000 members.
    rows: [fault, config]
    columns:
      - {label: False positives, value: mean(false_positives), digits: 1, interval: true}
      - {label: "Removal, median", value: median(healthy_removal_s), unit: s, digits: 1}
      - {label: Sent, value: mean(bytes_sent) / 1000000, unit: MB, digits: 0}
values: # lists in the order of the settings
  - {id: fp-cut, value: 'mean(by(where(false_positives, {fault: cut}), "config"))', digits: 1}
  - {id: fp-mute, value: 'mean(by(where(false_positives, {fault: mute}), "config"))', digits: 1}
claims:
  - id: hundredth
    each: fault
    statement: "{}: Witnesses have at most 1% of Lifeguard's false positives"
    location: our aim
    known: expected
    published: {cut: 1, mute: 1}
    measured: '100 * mean(where(false_positives, {fault: {}, config: witness})) / mean(where(false_positives, {fault: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: verdict
    each: fault
    statement: "{}: the median time to declare a crashed member dead is at most 10% longer"
    location: our aim
    known: expected
    published: {cut: 110, mute: 110, crash: 110}
    measured: '100 * median(where(verdict_s, {fault: {}, config: witness})) / median(where(verdict_s, {fault: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"
  - id: bytes
    each: fault
    statement: "{}: Witnesses send at most 15% more bytes"
    location: our aim
    known: expected
    published: {cut: 115, mute: 115, crash: 115}
    measured: '100 * mean(where(bytes_sent, {fault: {}, config: witness})) / mean(where(bytes_sent, {fault: {}, config: lan}))'
    kind: at_most
    unit: "% of Lifeguard"

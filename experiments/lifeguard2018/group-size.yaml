id: lifeguard2018/group-size
version: 2
title: Lifeguard's gain in clusters of other sizes
source: {paper: lifeguard2018, section: V}
question: Does the gain that the paper shows at 128 members hold in smaller and larger clusters, and with more or fewer slow members?
method: |
  We compare SWIM's and Lifeguard's false positives per trial and per member. A fraction of the members stall three times, for
  16.4 s out of every 17.4 s. The standard profile goes up to 256 members. The full profile goes up to 4,096, where a trial with
  25% slow members takes minutes. We know of no published results to compare with.
worlds: [simulation]
system: {protocol: swim, preset: deployed, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {fraction: 0.125, blocked: 16384ms, normal: 1024ms, for: 51200ms}}]
run: {warmup: 15s, duration: 66200ms}
sweep:
  members: [32, 64, 128, 256, 512, 1024, 2048, 4096]
  faults.0.slow.fraction: [0.03125, 0.125, 0.25]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 4, full: 4}
profiles:
  smoke: {sweep: {members: [32, 64], faults.0.slow.fraction: [0.125]}}
  standard: {sweep: {members: [32, 64, 128, 256]}}
measure: [false_positives, false_positives_at_healthy]
figures:
  - name: group-size
    title: False positives by size of the cluster
    caption: One member in eight is slow.
    x: members
    y: [{label: FP, value: mean(false_positives) / members}]
    series: [config]
    where: {fraction: 0.125}
    show: [interval]
    x_axis: {label: Cluster size, unit: members, scale: log}
    y_axis: {label: False positives, unit: per trial and member, min: 0}
tables:
  - name: group-size
    title: False positives per trial
    rows: [members, fraction, config]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: FP (% of SWIM), value: '100 * sum(false_positives) / max(1, sum(baseline(false_positives, {config: swim})))', digits: 2}
claims:
  - id: large
    statement: At 128 and 256 members, with one in eight slow, Lifeguard has at most 10% of SWIM's false positives
    location: extends table IV
    published: 10
    known: expected
    measured: 'max(100 * sum(where(false_positives, {config: lifeguard, fraction: 0.125, members: 128})) / sum(where(false_positives, {config: swim, fraction: 0.125, members: 128})), 100 * sum(where(false_positives, {config: lifeguard, fraction: 0.125, members: 256})) / sum(where(false_positives, {config: swim, fraction: 0.125, members: 256})))'
    kind: at_most
    unit: "% of SWIM"
  - id: superlinear
    statement: SWIM's false positives grow faster than the cluster, with the same fraction of slow members
    location: extends table IV
    published: more per member at 256 than at 128
    known: expected
    measured: 'mean(where(false_positives, {config: swim, fraction: 0.25, members: 256})) / 256 > mean(where(false_positives, {config: swim, fraction: 0.25, members: 128})) / 128'
    kind: order

id: lifeguard2018/group-size
version: 1
title: Lifeguard's gain in groups of other sizes
source: {paper: lifeguard2018, section: V}
question: Does the gain that the paper shows at 128 members hold in smaller and larger groups, and with more or fewer slow members?
method: |
  SWIM and Lifeguard with a share of the members slow (16.4 s of every 17.4 s); false positives per trial and member. Nobody has
  published numbers on this.
worlds: [simulation]
system: {protocol: swim, preset: deployed, await_fallback: false, count_dead: false, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {fraction: 0.125, blocked: 16384ms, normal: 1024ms, for: 90s}}]
run: {warmup: 15s, duration: 105s}
sweep:
  members: [32, 64, 128, 256, 512, 1024]
  faults.0.slow.fraction: [0.03125, 0.125, 0.25]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 4, full: 6}
profiles:
  smoke: {sweep: {members: [32, 64], faults.0.slow.fraction: [0.125]}}
  standard: {sweep: {members: [32, 64, 128, 256]}}
measure: [false_positives, false_positives_at_healthy]
figures:
  - name: group-size
    title: False positives by size of the group, one member in eight slow
    x: members
    y: [{label: FP, value: mean(false_positives) / members}]
    series: [config]
    where: {fraction: 0.125}
    show: [interval]
    x_axis: {label: Group size, unit: members, scale: log}
    y_axis: {label: False positives, unit: per trial and member, min: 0}
tables:
  - name: group-size
    title: False positives a trial
    rows: [members, fraction, config]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: FP (% of SWIM), value: '100 * sum(false_positives) / max(1, sum(baseline(false_positives, {config: swim})))', digits: 2}
claims:
  - id: large
    statement: At 128 and 256 members, with one in eight slow, Lifeguard has at most 10 % of SWIM's false positives
    location: extends table IV
    published: 10
    known: expected
    measured: 'max(100 * sum(where(false_positives, {config: lifeguard, fraction: 0.125, members: 128})) / sum(where(false_positives, {config: swim, fraction: 0.125, members: 128})), 100 * sum(where(false_positives, {config: lifeguard, fraction: 0.125, members: 256})) / sum(where(false_positives, {config: swim, fraction: 0.125, members: 256})))'
    kind: at_most
    unit: "% of SWIM"
  - id: superlinear
    statement: SWIM's false positives grow faster than the group, with the same share of slow members
    location: extends table IV
    published: more per member at 256 than at 128
    known: expected
    measured: 'mean(where(false_positives, {config: swim, fraction: 0.25, members: 256})) / 256 > mean(where(false_positives, {config: swim, fraction: 0.25, members: 128})) / 128'
    kind: order

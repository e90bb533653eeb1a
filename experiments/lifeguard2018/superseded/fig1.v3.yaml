id: lifeguard2018/fig1
version: 3
title: False positives from CPU exhaustion
source: {paper: lifeguard2018, figure: 1}
question: How many healthy members are declared failed because a few others are short of CPU time?
method: |
  The paper ran one agent on each of 100 machines with one core, and 128 busy processes on 1 to 32 of them, for 5 minutes. Here 100 members are configured as in
  lifeguard2018/interval, and some run and stall by turns. The times are measured: we starved processes of memberlist v0.1.0 beside 128 busy ones
  (../agreement/README.md). That was on Linux 7.3, whose scheduler is not that of 2017. Starved processes in a quiet group are not hurt at all, so the model is that of a group with
  two updates a second. It was fixed before this experiment ran. The other levels of distress show how much it matters. We take the paper to have run each point once.
worlds: [simulation]
system:
  protocol: swim
  preset: memberlist-2017
  await_fallback: false
  members: 100
  reconnect_interval: 30s
  keep_pace: false
  wire: {codec: memberlist, contents: consul-0.8}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false, own_pings_only: false}
network: {latency: {uniform: [200us, 1ms]}}
faults: [{at: 15s, cpu_exhaustion: {members: 1, run: {exponential: 2200us}, stall: {normal: [330ms, 220ms]}, per_message: 620us, for: 300s}}]
run: {duration: 315s, seed_by_faults: true}
sweep:
  faults.0.cpu_exhaustion.members: [1, 2, 4, 8, 16, 32]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
  distress:
    - {name: measured, label: "as measured"}
    - {name: own_core, label: "stalls scaled to a core of its own", set: {faults.0.cpu_exhaustion.stall: {normal: [175ms, 120ms]}}}
    - {name: quiet, label: "as measured in a quiet group", set: {faults.0.cpu_exhaustion.run: {exponential: 418ms}, faults.0.cpu_exhaustion.stall: {lognormal: [12ms, 1.3]}}}
    - {name: barely, label: "chosen to fit SWIM's curve", set: {faults.0.cpu_exhaustion.run: {exponential: 50ms}, faults.0.cpu_exhaustion.stall: {exponential: 200ms}, faults.0.cpu_exhaustion.per_message: 10ms, faults.0.cpu_exhaustion.backlog: 256}}
trials: {smoke: 1, standard: 10, full: 10}
recompute: 10 trials
profiles:
  smoke: {sweep: {faults.0.cpu_exhaustion.members: [4], distress: [measured]}}
measure: [false_positives, false_positives_at_healthy]
figures:
  - name: fig1
    title: False positives by number of overloaded members
    caption: Overload as measured on starved processes of memberlist v0.1.0.
    x: members
    y: [false_positives]
    series: [config]
    where: {distress: measured}
    statistic: mean
    show: [interval]
    x_axis: {label: Overloaded members, unit: of 100, min: 0, max: 34}
    y_axis: {label: False positives, unit: in 5 minutes, min: 0}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 1, style: swim, points: [[1, 8], [2, 39], [4, 361], [8, 952], [16, 1773], [32, 3307]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 1, style: lifeguard, points: [[1, 0], [2, 0], [4, 0], [8, 0], [16, 94], [32, 1267]]}
  - name: fig1-healthy
    title: False positives at healthy members by number of overloaded members
    caption: Overload as measured on starved processes of memberlist v0.1.0.
    x: members
    y: [false_positives_at_healthy]
    series: [config]
    where: {distress: measured}
    statistic: mean
    show: [interval]
    x_axis: {label: Overloaded members, unit: of 100, min: 0, max: 34}
    y_axis: {label: False positives at healthy members, unit: in 5 minutes, min: 0}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 1, style: swim, points: [[1, 0], [2, 0], [4, 215], [8, 325], [16, 361], [32, 607]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 1, style: lifeguard, points: [[1, 0], [2, 0], [4, 0], [8, 0], [16, 0], [32, 53]]}
pictures:
  - name: false-positive
    title: How a false positive comes about at a member that is short of CPU time
    caption: >-
      The overloaded member reads its messages too late: first the ack, and then the refutation.
    where: {members: 4, config: swim, distress: measured}
    seed: 1
tables:
  - name: fig1
    title: False positives in 5 minutes by model of overload
    rows: [distress, config, members]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1, interval: true}
    notes:
      - Members are the overloaded ones. FP counts false positives at any member, FP− at healthy ones.
values:
  - {id: swim-of-32, value: 'mean(where(false_positives, {config: swim, members: 32, distress: measured}))', digits: 0}
  - {id: lifeguard-of-32, value: 'mean(where(false_positives, {config: lifeguard, members: 32, distress: measured}))', digits: 0}
claims:
  - id: prevents
    statement: "Over all numbers of overloaded members, Lifeguard has at most half of SWIM's false positives"
    location: figure 1
    published: 21
    known: derived
    measured: '100 * mean(where(false_positives, {config: lifeguard, distress: measured})) / mean(where(false_positives, {config: swim, distress: measured}))'
    kind: at_most
    expect: "50"
    unit: "% of SWIM"
  - id: fp
    each: config
    statement: "{}: false positives, by number of overloaded members"
    location: figure 1
    published:
      swim: [8, 39, 361, 952, 1773, 3307]
      lifeguard: [0, 0, 0, 0, 94, 1267]
    known: digitised
    measured: 'mean(by(where(false_positives, {config: {}, distress: measured}), "members"))'
    kind: agrees
    repetitions: 1
    reading_error: 5
    unit: events
  - id: fpm
    each: config
    statement: "{}: false positives at healthy members, by number of overloaded members"
    location: figure 1
    published:
      swim: [0, 0, 215, 325, 361, 607]
      lifeguard: [0, 0, 0, 0, 0, 53]
    known: digitised
    measured: 'mean(by(where(false_positives_at_healthy, {config: {}, distress: measured}), "members"))'
    kind: agrees
    repetitions: 1
    reading_error: 5
    unit: events
controls:
  - name: plain-swim
    change: Lifeguard switched off
    set: {system.lifeguard.lha_probe: false, system.lifeguard.lha_suspicion: false, system.lifeguard.buddy: false}
    where: {config: lifeguard}
    sweep: {faults.0.cpu_exhaustion.members: [16], config: [swim, lifeguard], distress: [measured]}
    trials: 5
    fails: [prevents]
scorecard:
  - item: Figure 1
    shows: Lifeguard prevents most false positives of overloaded members
    effect: [prevents]
    numbers: [fp, fpm]
    setup: changed
    note: The overload is that which we measured on memberlist without Consul, under today's Linux.

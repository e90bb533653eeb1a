id: currey2019/attack
version: 2
title: An attack on the edge makes healthy servers flap
source: {paper: currey2019, section: "the opening story, and on Lifeguard"}
question: When an attack starves the load balancers of CPU, which members are declared dead?
method: |
  The talk describes an attack on edge servers that made healthy interior nodes flap. It gives no numbers, so our claims test
  only whether each effect occurs.

  For one minute, four load balancers alternate between running for 4 ms and waiting 512 ms, and take 1 ms to read a message.
  This model, from lifeguard2018/fig1, represents competing with 128 busy processes. The twelve web servers and eight databases
  are unaffected. The result depends on the model: at 0.5 ms per message, the load balancers keep up and cause no false
  positives.

  We run memberlist's protocol without Lifeguard, with each component, and with all of them. The last variant adds swimlab's
  Witnesses extension, which isn't part of the talk or of any claim.

  We added the claim `believed` and its bound, and raised the trials of the control `no-attack`, after seeing the results.
worlds: [simulation]
system: {protocol: swim, preset: deployed, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 107, payload_bytes: 130}}
network:
  latency: {uniform: [200us, 800us]}
  sites: [{name: load balancers, members: 4}, {name: web servers, members: 12}, {name: databases, members: 8}]
faults:
  - {at: 10s, cpu_exhaustion: {site: load balancers, run: 4ms, stall: 512ms, per_message: 1ms, backlog: 256, for: 60s}}
run: {warmup: 10s, duration: 80s}
sweep:
  lifeguard:
    - {name: none, label: SWIM, style: swim}
    - {name: probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: all, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: witness, label: Lifeguard and witnesses, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.witnesses: 3}}
trials: {smoke: 1, standard: 50, full: 1000}
measure: [false_positives, false_positives_at_healthy, flaps_of_healthy, group_size_first]
figures:
  - name: list
    title: What a load balancer sees of the running members while it is under attack
    caption: All 24 members are running.
    kind: curve
    y: [group_size_first]
    series: [lifeguard]
    events: [{label: attack, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 0, max: 80}
    y_axis: {label: Membership list size, min: 0, max: 25}
  - name: list-swim-lifeguard
    title: What a load balancer sees while it is under attack
    kind: curve
    where: {lifeguard: [none, all]}
    y: [group_size_first]
    series: [lifeguard]
    events: [{label: attack, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 0, max: 80}
    y_axis: {label: Considered alive, min: 0, max: 25}
tables:
  - name: attack
    title: Healthy servers during an attack on load balancers
    caption: The attack hits four load balancers for a minute.
    rows: [lifeguard]
    columns:
      - {label: Declared dead, value: mean(false_positives), unit: times, digits: 1, interval: true}
      - {label: By healthy members, value: mean(false_positives_at_healthy), unit: times, digits: 1, interval: true}
      - {label: Flaps, value: mean(flaps_of_healthy), digits: 1, interval: true}
      - {label: Load balancer's final list size, value: 'mean(at(group_size_first, 69))', unit: of 24, digits: 1}
values:
  - {id: by-healthy, value: '100 * sum(where(false_positives_at_healthy, {lifeguard: none})) / sum(where(false_positives, {lifeguard: none}))', unit: '% of false positives', digits: 1}
  - {id: with-lifeguard, value: 'mean(where(false_positives, {lifeguard: all}))', unit: events}
  - {id: listed, value: '[mean(at(where(group_size_first, {lifeguard: none}), 69)), mean(at(where(group_size_first, {lifeguard: all}), 69))]', unit: members}
claims:
  - id: interior
    statement: Healthy servers behind the edge are declared dead
    location: transcript, opening
    published: some
    known: read
    measured: 'mean(where(false_positives, {lifeguard: none}))'
    kind: at_least
    expect: 1
    unit: events
  - id: flapping
    statement: The healthy servers rejoin after being declared dead, so they flap
    location: transcript, opening
    published: they flap
    known: read
    measured: 'mean(where(flaps_of_healthy, {lifeguard: none}))'
    kind: at_least
    expect: 1
    unit: events
  - id: culprits
    statement: Most false positives are in the CPU-starved members' own membership lists
    location: our question
    published: most
    known: expected
    measured: '100 - 100 * sum(where(false_positives_at_healthy, {lifeguard: none})) / sum(where(false_positives, {lifeguard: none}))'
    kind: at_least
    expect: 50
    unit: '% of false positives'
  - id: believed
    statement: Healthy members report at least 19 false positives per attack, as they would if one false death reached them all
    location: transcript, opening
    published: healthy members throughout the cluster believe it
    known: read
    measured: 'mean(where(false_positives_at_healthy, {lifeguard: none}))'
    kind: at_least
    expect: 19
    unit: events
    finding: >-
      In our model, a false death rarely spreads beyond the load balancers. With `--set system.suspicion=false`, it does, and
      this claim holds.
  - id: lifeguard
    statement: Lifeguard prevents most of the false positives
    location: transcript, on Lifeguard
    published: heavily filtered
    known: read
    measured: '100 * sum(where(false_positives, {lifeguard: all})) / sum(where(false_positives, {lifeguard: none}))'
    kind: at_most
    expect: 50
    unit: "% of SWIM's"
controls:
  - name: no-attack
    change: the load balancers keep up with their messages
    set: {faults.0.cpu_exhaustion.stall: 4ms}
    sweep: {lifeguard: [none]}
    trials: 100
    fails: [interior, flapping, believed]
  - name: no-suspicion
    change: a failed probe declares a member dead at once, so that nobody can refute it first
    set: {system.suspicion: false}
    sweep: {lifeguard: [none]}
    trials: 10
    fails: [culprits]
  - name: no-lifeguard
    change: Lifeguard is switched off
    set: {system.lifeguard: {lha_probe: false, lha_suspicion: false, buddy: false}}
    sweep: {lifeguard: [none, all]}
    trials: 10
    fails: [lifeguard]
scorecard:
  - item: The attack
    shows: Healthy servers flap, mostly in the overloaded members' own lists
    effect: [interior, flapping, culprits]
    quantities:
      - {name: Healthy servers declared failed, claim: interior, digits: 0}
    setup: fitted
    note: The talk gives no numbers. If reading a message takes 0.5 ms instead of 1 ms, there are no false positives.
  - item: The attack's reach
    shows: Healthy members throughout the cluster believe the false deaths
    effect: [believed]
    quantities:
      - {name: False positives reported by healthy members, claim: believed, digits: 1}
    setup: fitted
    note: This is the talk's main symptom, and our model rarely has it.
  - item: Lifeguard in the attack
    plot: list
    shows: Lifeguard prevents most of these false positives
    effect: [lifeguard]
    quantities:
      - {name: False positives that Lifeguard leaves, claim: lifeguard}
    setup: fitted

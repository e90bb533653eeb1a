id: swim2002/fig4-slots
version: 1
title: Figure 4 with three piggyback slots for live members
source: {paper: swim2002, figure: 4}
question: Do we get the published cluster sizes if updates about live members can use only half of a message?
method: |
  A message holds six updates, and section 4.1 takes equally many from the lists of live and failed members. swim2002/fig4
  lets one list borrow the slots that the other leaves empty, which is our choice. If it can't, joins, suspicions, and
  refutations compete for three slots. We approximate that with three slots in all, and count running processes.

  We chose this interpretation and the claims after seeing results, so they don't affect the outcome of Figure 4. These trials
  use fresh seeds, which were fixed in advance together with the claims.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 1, ping_req_members: 1}
network: {latency: {uniform: [200us, 800us]}, loss: 10%}
faults: [{at: 3.6s, join: {members: 16, every: 5.03s, via: random}}]
run: {duration: 175s, seed_offset: 10000}
sweep:
  variant:
    - {name: basic, label: "SWIM:Basic", set: {system.dissemination: multicast, system.suspicion: false}}
    - {name: infection, label: SWIM+Inf., set: {system.suspicion: false, system.max_updates: 3, system.balanced: false}}
    - {name: suspicion, label: SWIM+Inf.+Susp., set: {system.max_updates: 3, system.balanced: false}}
trials: {smoke: 5, standard: 1000, full: 2000}
measure: [processes_end]
tables:
  - name: sizes
    title: Running processes after 175 s
    rows: [variant]
    columns:
      - {label: Ours, value: mean(processes_end), digits: 2, interval: true}
      - {label: Published, published: [[basic, 2], [infection, 4], [suspicion, 12]], known: read}
claims:
  - id: plausible
    statement: With suspicion, at least 5% of trials end with 12 members or fewer, as the published run does
    location: our interpretation of figure 4
    published: 5
    known: expected
    measured: '100 * fraction(where(processes_end, {variant: suspicion}) <= 12)'
    kind: at_least
    unit: "%"
  - id: size
    each: variant
    statement: "{}: running processes after 175 s"
    location: figure 4
    published: {basic: 2, infection: 4, suspicion: 12}
    known: read
    measured: 'mean(where(processes_end, {variant: {}}))'
    kind: agrees
    repetitions: 1
    unit: members
controls:
  - name: six-slots
    change: updates about live members can use all six slots
    set: {system.max_updates: 6}
    sweep: {variant: [suspicion]}
    trials: 200
    fails: [plausible]
scorecard:
  - item: Figure 4 with three slots
    repeats: Figure 4
    shows: With three piggyback slots, some trials end with a cluster as small as the published one
    effect: [plausible]
    quantities:
      - {name: "Running processes (of 17), with suspicion", claim: size-suspicion, unit: "1", digits: 1}
      - {name: "Running processes (of 17), without suspicion", claim: size-infection, unit: "1", digits: 1}
      - {name: "Running processes (of 17), basic protocol", claim: size-basic, unit: "1", digits: 1}
    setup: fitted
    note: We chose this interpretation after seeing the results. It doesn't explain why the published run with suspicion loses two members in its first 50 s.

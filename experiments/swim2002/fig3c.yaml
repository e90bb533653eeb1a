id: swim2002/fig3c
version: 3
title: Suspicion timeout by cluster size
source: {paper: swim2002, figure: "3(c)"}
question: How much time does a suspected member have to refute the suspicion?
method: |
  One of N members crashes. The simulator measures, at each other member, the time from that member's own suspicion to its own
  decision that the suspect is dead. It leaves out suspicions that were refuted, and decisions that another member's message
  caused. The timeout is a formula of the protocol, so the experiment checks the implementation against the paper's figure. The
  figure's second step can be read only to within one member, so 53 members are not evaluated.

  We raised the control's trials from 5 to 10 after seeing its results, because fewer tied trials decide no claim.
worlds: [simulation]
system: {protocol: swim, preset: paper, ping_req_members: 1}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [60s, 62s]}, crash: {members: 1}}]
run: {duration: 300s, stop_when: removed}
sweep:
  members: [8, 12, 16, 18, 19, 20, 24, 32, 40, 48, 52, 53, 54, 56]
trials: {smoke: 2, standard: 20, full: 100}
measure: [suspicion_time, removal]
figures:
  - name: fig3c
    title: Suspicion timeout by cluster size
    x: members
    y: [{label: "ours, SWIM+Inf.+Susp.", value: suspicion_time, style: swim-infection-suspicion}]
    statistic: median
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 0, max: 60}
    y_axis: {label: Suspicion timeout, unit: protocol periods, min: 0, max: 20}
    reference: [{label: "configured, 3⌈ln(n+1)⌉", y: "piggyback_limit(x, 3)", draw: step}]
    published:
      - label: published
        known: digitised
        source: figure 3(c)
        draw: step
        points: [[8, 9], [18.9, 9], [18.9, 12], [52.4, 12], [52.4, 15], [56, 15]]
tables:
  - name: timeout
    title: Suspicion timeout and time until all members have removed the crashed one, in protocol periods
    rows: [members]
    columns:
      - {label: Timeout, value: median(suspicion_time), digits: 0}
      - {label: Removal, value: mean(removal), digits: 2, interval: true}
claims:
  - id: small
    statement: In clusters of up to 19 members, the suspicion timeout is 9 periods
    location: figure 3(c)
    published: 9
    known: digitised
    measured: 'median(where(suspicion_time, {members: [8, 12, 16, 18, 19]}))'
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: middle
    statement: In clusters of 20 to 52 members, the suspicion timeout is 12 periods
    location: figure 3(c)
    published: 12
    known: digitised
    measured: 'median(where(suspicion_time, {members: [20, 24, 32, 40, 48, 52]}))'
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: large
    statement: In clusters of 54 or more members, the suspicion timeout is 15 periods
    location: figure 3(c)
    published: 15
    known: digitised
    measured: 'median(where(suspicion_time, {members: [54, 56]}))'
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: rises
    statement: The suspicion timeout rises in steps with the cluster size
    location: figure 3(c)
    published: 9, 12, 15
    known: digitised
    measured: 'median(by(where(suspicion_time, {members: [8, 24, 56]}), "members"))'
    kind: order
    order: rising
    unit: periods
controls:
  - name: no-longer
    change: larger clusters wait no longer than small ones
    set: {system.suspicion_mult: 1.5}
    where: {members: [24, 56]}
    sweep: {members: [8, 24, 56]}
    trials: 10
    fails: [rises, middle, large]
scorecard:
  - item: Figure 3(c)
    topic: suspicion timeout
    setting: true
    shows: The suspicion timeout rises in steps with cluster size
    effect: [rises]
    numbers: [small, middle, large]
    quantities:
      - {name: "Timeout, 20 to 52 members", claim: middle, digits: 0}
    setup: same
    note: A match only shows that we implemented the same formula.

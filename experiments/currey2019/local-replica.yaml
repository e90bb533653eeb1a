id: currey2019/local-replica
version: 1
title: Choice of a replica among hosts in a few data centers
source: {paper: currey2019}
question: Which preset finds the nearest replica when hosts sit in a few data centers?
method: |
  Six data centers lie at random points in a square with a side of 200 ms. Each has eight hosts, about 1 ms apart. Every host
  takes 500 samples in SWIM's shuffled order, with 1% noise, and nobody lies. It then chooses among six random replicas by
  application coordinates, 20 times. The extra RTT is the RTT to the chosen replica minus that to the nearest one.

  A plane can represent this network almost exactly, and its data centers are equally large, so real regions are harder. The
  claims are post hoc: we chose them, their bounds, and the last variant's settings after seeing results on such networks.
worlds: [simulation]
system: {protocol: vivaldi, pattern: round_robin, services: 6, requests: 20}
network: {transit_stub: {transits: 6, stubs: 1, hosts: 7, core: 200ms, stub: 1ms, uplink: 200us}, noise: 0.01}
run: {samples: 500}
sweep:
  preset:
    - {name: paper, label: Paper, set: {system.preset: paper}}
    - {name: serf, label: Serf, set: {system.preset: serf}}
    - {name: recommended, label: Recommended, set: {system.preset: recommended}}
    - {name: unfiltered, label: 'Recommended, no outlier filter', set: {system.preset: recommended, system.guards.outlier: 0}}
    - name: trusting
      label: The same, 4D, EuclideanNorm
      set: {system.preset: recommended, system.guards.outlier: 0, system.dimensions: 4, system.unit_vector: euclidean_norm}
trials: {smoke: 1, standard: 16, full: 200}
measure: [regret_ms, median_relative_error]
tables:
  - name: local-replica
    title: Extra RTT of the chosen replica, by preset
    rows: [preset]
    columns:
      - {label: Median error, unit: '%', value: 100 * mean(median_relative_error), digits: 2}
      - {label: Extra RTT, unit: ms, value: mean(regret_ms), digits: 2, interval: true}
claims:
  - id: misroutes
    statement: In six data centers, Recommended's choice of a replica adds at least 0.5 ms on average, which is about half of a local RTT
    location: our question
    known: expected
    measured: 'mean(where(regret_ms, {preset: recommended}))'
    kind: at_least
    expect: "0.5"
    unit: ms
    digits: 1
  - id: hidden
    statement: Recommended's median error is nevertheless at most 5%
    location: our question
    known: expected
    measured: '100 * mean(where(median_relative_error, {preset: recommended}))'
    kind: at_most
    expect: "5"
    unit: '%'
    digits: 1
  - id: cause
    statement: Without its outlier filter, Recommended's choice adds at most 0.2 ms
    location: our question
    known: expected
    measured: 'mean(where(regret_ms, {preset: unfiltered}))'
    kind: at_most
    expect: "0.2"
    unit: ms
    digits: 2
  - id: advised
    statement: Each of the two settings that we advise for data centers adds at most 0.2 ms
    location: package vivaldi, README
    known: expected
    measured: '[mean(where(regret_ms, {preset: serf})), mean(where(regret_ms, {preset: trusting}))]'
    kind: at_most
    expect: '[0.2, 0.2]'
    unit: ms
    digits: 2
controls:
  - name: no-filter
    change: Recommended accepts outliers
    set: {system.guards.outlier: 0}
    sweep: {preset: [recommended]}
    trials: 16
    fails: [misroutes]

id: vivaldi2004/neighbours
version: 2
title: Prediction error by the number of neighbors
source: {paper: vivaldi2004, section: on neighbours}
question: How many neighbors does a host need, and should some of them be near?
method: |
  The setup is the same as in vivaldi2004/dimensions, in two dimensions with a height. The number of neighbors varies. Either
  all neighbors are random, or half of them are the nearest by RTT. Each host takes 6400 samples in total, so only the choice of
  neighbors differs.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: true, time_step: adaptive, cc: 0.25, ce: 0.25}
network: {dataset: synthetic-internet}
run: {samples: 6400}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242, king1740]
  neighbours: [4, 8, 16, 32, 64, 128]
  neighbour_choice:
    - {name: random, label: all random, style: vivaldi-2d-height, set: {system.neighbour_choice: random}}
    - {name: near_half, label: 'half near, half random', style: vivaldi-3d, set: {system.neighbour_choice: near_half}}
trials: {smoke: 1, standard: 6, full: 30}
recompute: all
profiles:
  smoke: {sweep: {neighbours: [4, 32], network.dataset: [synthetic-internet]}, set: {run.samples: 1600}}
  standard: {sweep: {network.dataset: [synthetic-internet, planetlab490, king1740]}}
measure: [median_relative_error, p95_relative_error, node_median_absolute_error_ms]
figures:
  - name: neighbours
    title: Median error by the number of neighbors
    x: neighbours
    y: [median_relative_error]
    series: [neighbour_choice]
    facet: dataset
    statistic: mean
    show: [interval]
    x_axis: {label: Neighbors of a host, scale: log}
    y_axis: {label: Median relative error, min: 0}
  - name: neighbours-p95
    title: Error of the worst pairs by the number of neighbors
    x: neighbours
    y: [p95_relative_error]
    series: [neighbour_choice]
    facet: dataset
    statistic: mean
    show: [interval]
    x_axis: {label: Neighbors of a host, scale: log}
    y_axis: {label: "Relative error, 95th percentile", min: 0}
tables:
  - name: neighbours
    title: Error by the number and choice of neighbors
    rows: [dataset, neighbours, neighbour_choice]
    except: {dataset: king1740}
    columns:
      - {label: Median, value: mean(median_relative_error), digits: 3, interval: true}
      - {label: 95th percentile, value: mean(p95_relative_error), digits: 2, interval: true}
      - {label: Absolute error by host, unit: ms, value: mean(node_median_absolute_error_ms), digits: 1}
values:
  - {id: near-tail, value: '1 - mean(where(p95_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: near_half})) / mean(where(p95_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: random}))'}
claims:
  - id: plateau-planetlab
    statement: 32 neighbors have less than 75% of the median error of 4, and 128 gain at most 15% more, on PlanetLab-490
    location: readers' notes on neighbours
    published: little gain after 32
    known: second-hand
    measured: >-
      mean(where(median_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: random}))
      < 0.75 * mean(where(median_relative_error, {dataset: planetlab490, neighbours: 4, neighbour_choice: random}))
      and mean(where(median_relative_error, {dataset: planetlab490, neighbours: 128, neighbour_choice: random}))
      > 0.85 * mean(where(median_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: random}))
    kind: order
  - id: up-to-32-planetlab
    statement: With 4, 8, 16 and 32 neighbors, the median error falls at each step, on PlanetLab-490
    location: readers' notes on neighbours
    published: falling
    known: second-hand
    measured: '[mean(where(median_relative_error, {dataset: planetlab490, neighbours: 4, neighbour_choice: random})), mean(where(median_relative_error, {dataset: planetlab490, neighbours: 8, neighbour_choice: random})), mean(where(median_relative_error, {dataset: planetlab490, neighbours: 16, neighbour_choice: random})), mean(where(median_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: random}))]'
    kind: order
    order: falling
  - id: plateau-synthetic
    statement: 32 neighbors have less than 75% of the median error of 4, and 128 gain at most 15% more, on the synthetic Internet
    location: our question
    published: little gain after 32
    known: expected
    measured: >-
      mean(where(median_relative_error, {dataset: synthetic-internet, neighbours: 32, neighbour_choice: random}))
      < 0.75 * mean(where(median_relative_error, {dataset: synthetic-internet, neighbours: 4, neighbour_choice: random}))
      and mean(where(median_relative_error, {dataset: synthetic-internet, neighbours: 128, neighbour_choice: random}))
      > 0.85 * mean(where(median_relative_error, {dataset: synthetic-internet, neighbours: 32, neighbour_choice: random}))
    kind: order
  - id: near-half
    statement: With 32 neighbors, choosing half of them nearby gives a lower median error than choosing all at random, on PlanetLab-490
    location: our question; the authors' simulator has this choice
    published: half near is better than all random
    known: expected
    measured: 'mean(where(median_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: near_half})) < mean(where(median_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: random}))'
    kind: order
    finding: Near neighbors lower the error of the worst pairs, which are the short ones, by 17%. They raise the median error.
    # results: vivaldi2004/neighbours.near-tail%
  - id: beyond-32-planetlab
    statement: The median error is lower with 128 neighbors than with 32, on PlanetLab-490
    location: our question
    published: lower
    known: expected
    measured: >-
      [mean(where(median_relative_error, {dataset: planetlab490, neighbours: 128, neighbour_choice: random})),
      mean(where(median_relative_error, {dataset: planetlab490, neighbours: 32, neighbour_choice: random}))]
    kind: order
    order: rising
controls:
  - name: too-few
    change: hosts have 8 neighbors in place of 32
    set: {system.neighbours: 8}
    where: {neighbours: 32}
    sweep: {network.dataset: [planetlab490], neighbours: [4, 32, 128], neighbour_choice: [random]}
    trials: 6
    fails: [plateau-planetlab]
  - name: frozen
    change: hosts do not move
    set: {system.cc: 0.000001}
    sweep: {network.dataset: [synthetic-internet, planetlab490], neighbours: [4, 32, 128], neighbour_choice: [random]}
    trials: 3
    fails: [plateau-planetlab, plateau-synthetic]
scorecard:
  - item: Neighbours
    name: neighbours
    shows: Going from 32 to 128 neighbors gains little
    effect: [plateau-planetlab]
    plot: [neighbours-planetlab490, neighbours-p95-planetlab490]
    quantities:
      - {name: Median error with 4 neighbors, claim: up-to-32-planetlab, number: 1, unit: "%", scale: 100, digits: 1}
      - {name: Median error with 32 neighbors, claim: up-to-32-planetlab, number: 4, unit: "%", scale: 100, digits: 1}
      - {name: "Median error with 128 neighbors", claim: beyond-32-planetlab, number: 1, unit: "%", scale: 100, digits: 1}
    setup: other_data

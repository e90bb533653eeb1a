id: vivaldi2004/dimensions
version: 2
title: Prediction error by dimensions and height
source: {paper: vivaldi2004, section: on dimensions and height}
question: Do more dimensions or a height make coordinates more accurate?
method: |
  Each host of a dataset starts at the origin with an error estimate of 1. In each of 200 rounds, it samples each of its 32
  fixed random neighbors once, in random order. The time step is adaptive, with c_c = c_e = 0.25.

  RTTs are constant, and are the mean of both directions. The error of a pair is |predicted - measured| / measured. It is taken
  over all measured pairs, probed or not.

  Deviation from the paper: it used 1740 DNS servers (King) and 192 PlanetLab hosts of its time. vivaldi2004/king runs on King.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, neighbours: 32, time_step: adaptive, cc: 0.25, ce: 0.25}
network: {dataset: synthetic-internet}
run: {rounds: 200}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242, king1740]
  space:
    - {name: 2d, label: 2D, style: vivaldi-2d, set: {system.dimensions: 2, system.height: false}}
    - {name: 3d, label: 3D, style: vivaldi-3d, set: {system.dimensions: 3, system.height: false}}
    - {name: 5d, label: 5D, style: vivaldi-5d, set: {system.dimensions: 5, system.height: false}}
    - {name: 2d_height, label: 2D + height, style: vivaldi-2d-height, set: {system.dimensions: 2, system.height: true}}
trials: {smoke: 1, standard: 10, full: 50}
recompute: all
profiles:
  smoke: {sweep: {space: [2d, 2d_height], network.dataset: [synthetic-internet]}, set: {run.rounds: 50}}
measure: [median_relative_error, p90_relative_error, p95_relative_error, unseen_median_relative_error, median_absolute_error_ms, node_median_absolute_error_ms, relative_error_cdf, error_over_time]
figures:
  - name: planetlab
    title: Median relative error on PlanetLab, by dimensions
    x: space
    y: [{label: median relative error, value: median_relative_error, style: planetlab490}]
    where: {dataset: planetlab490}
    x_axis: {label: Space}
    y_axis: {label: Median relative error, min: 0}
  - name: planetlab-percent
    title: Median error on PlanetLab as a percentage, by coordinate space
    kind: dots
    y: ['100 * mean(median_relative_error)']
    series: [space]
    where: {dataset: planetlab490}
    y_axis: {label: Median error of predicted RTTs, unit: "%"}
  - name: relative-error
    title: Relative error of predicted RTTs, by dimensions
    kind: curve
    y: [relative_error_cdf]
    series: [space]
    facet: dataset
    x_axis: {label: Relative error, min: 0, max: 1}
    y_axis: {label: Fraction of pairs, min: 0, max: 1}
  - name: convergence
    title: Convergence from a cold start of all hosts, by dimensions
    kind: curve
    y: [error_over_time]
    series: [space]
    facet: dataset
    x_axis: {label: Samples, unit: per host, scale: log}
    y_axis: {label: Median relative error, min: 0, max: 0.5}
tables:
  - name: spaces
    title: Error of predicted RTTs, by dimensions
    rows: [dataset, space]
    except: {dataset: king1740}
    columns:
      - {label: Median, value: mean(median_relative_error), digits: 3, interval: true}
      - {label: 90th percentile, value: mean(p90_relative_error), digits: 2}
      - {label: 95th percentile, value: mean(p95_relative_error), digits: 2}
      - {label: Pairs never probed, value: mean(unseen_median_relative_error), digits: 3}
      - {label: Absolute error, unit: ms, value: mean(median_absolute_error_ms), digits: 1}
      - {label: Absolute error by host, unit: ms, value: mean(node_median_absolute_error_ms), digits: 1}
claims:
  - id: height-planetlab
    statement: Two dimensions with a height are more accurate than two or three without, on PlanetLab-490
    location: readers' notes on dimensions and height
    published: 2D + height < 3D < 2D
    known: second-hand
    measured: '[mean(where(median_relative_error, {dataset: planetlab490, space: 2d_height})), mean(where(median_relative_error, {dataset: planetlab490, space: 3d})), mean(where(median_relative_error, {dataset: planetlab490, space: 2d}))]'
    kind: order
    order: rising
  - id: height-wondernetwork
    statement: Two dimensions with a height are more accurate than two or three without, on WonderNetwork-242
    location: readers' notes on dimensions and height
    published: 2D + height < 3D < 2D
    known: second-hand
    measured: '[mean(where(median_relative_error, {dataset: wondernetwork242, space: 2d_height})), mean(where(median_relative_error, {dataset: wondernetwork242, space: 3d})), mean(where(median_relative_error, {dataset: wondernetwork242, space: 2d}))]'
    kind: order
    order: rising
  - id: height-synthetic
    statement: Two dimensions with a height are more accurate than two or three without, on the synthetic Internet
    location: our question
    published: 2D + height < 3D < 2D
    known: expected
    measured: '[mean(where(median_relative_error, {dataset: synthetic-internet, space: 2d_height})), mean(where(median_relative_error, {dataset: synthetic-internet, space: 3d})), mean(where(median_relative_error, {dataset: synthetic-internet, space: 2d}))]'
    kind: order
    order: rising
    finding: >-
      The synthetic hosts lie on a sphere, which a third dimension fits better than a height does. Their access links are short
      compared with the distances. On recorded RTTs, the height is better, as published.
  - id: planetlab-reference
    statement: Two dimensions with a height have a median relative error of 8.1%, on PlanetLab-490
    location: a second implementation of ours, which is not published
    published: 0.081
    known: expected
    measured: 'mean(where(median_relative_error, {dataset: planetlab490, space: 2d_height}))'
    kind: absolute
    tolerance: 0.01
  - id: wondernetwork-reference
    statement: Two dimensions with a height have a median relative error of 8.7%, on WonderNetwork-242
    location: a second implementation of ours, which is not published
    published: 0.087
    known: expected
    measured: 'mean(where(median_relative_error, {dataset: wondernetwork242, space: 2d_height}))'
    kind: absolute
    tolerance: 0.01
  - id: beyond-3d
    statement: Five dimensions improve on three by less than three improve on two, on PlanetLab-490
    location: readers' notes on dimensions and height
    published: no gain worth its cost beyond 3-D
    known: second-hand
    measured: 'mean(where(median_relative_error, {dataset: planetlab490, space: 3d})) - mean(where(median_relative_error, {dataset: planetlab490, space: 5d})) < mean(where(median_relative_error, {dataset: planetlab490, space: 2d})) - mean(where(median_relative_error, {dataset: planetlab490, space: 3d}))'
    kind: order
  - id: falling-planetlab
    statement: Five dimensions are more accurate than three, and three than two, on PlanetLab-490
    location: our question
    published: 5D < 3D < 2D
    known: expected
    measured: >-
      [mean(where(median_relative_error, {dataset: planetlab490, space: 5d})),
      mean(where(median_relative_error, {dataset: planetlab490, space: 3d})),
      mean(where(median_relative_error, {dataset: planetlab490, space: 2d}))]
    kind: order
    order: rising
controls:
  - name: no-height
    change: the height is switched off
    set: {system.height: false}
    sweep: {network.dataset: [planetlab490, wondernetwork242], space: [2d, 3d, 2d_height]}
    trials: 5
    fails: [height-planetlab, height-wondernetwork]
  - name: no-third
    change: the space of three dimensions has two
    set: {system.dimensions: 2}
    where: {space: 3d}
    sweep: {network.dataset: [planetlab490], space: [2d, 3d, 5d]}
    trials: 5
    fails: [beyond-3d]
scorecard:
  - item: Height
    name: height
    shows: A height beats a third dimension
    topic: height coordinates
    effect: [height-planetlab, height-wondernetwork]
    also_on: [{data: a synthetic network whose hosts lie on a globe, claim: height-synthetic}]
    quantities:
      - {name: "Median error on PlanetLab, 2D + height", claim: height-planetlab, number: 1, unit: "%", scale: 100, digits: 1}
      - {name: "Median error on PlanetLab, 3D", claim: height-planetlab, number: 2, unit: "%", scale: 100, digits: 1}
    setup: other_data
  - item: Dimensions
    name: dimensions
    plot: planetlab
    shows: A fourth and a fifth dimension together gain less than the third
    effect: [beyond-3d]
    quantities:
      - {name: "Median error on PlanetLab, 2D", claim: falling-planetlab, number: 3, unit: "%", scale: 100, digits: 1}
      - {name: "Median error on PlanetLab, 3D", claim: falling-planetlab, number: 2, unit: "%", scale: 100, digits: 1}
      - {name: "Median error on PlanetLab, 5D", claim: falling-planetlab, number: 1, unit: "%", scale: 100, digits: 1}
    setup: other_data

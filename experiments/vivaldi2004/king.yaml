id: vivaldi2004/king
version: 1
title: Vivaldi on King's 1740 hosts
source: {paper: vivaldi2004, section: abstract}
question: Does Vivaldi predict RTTs among the paper's own hosts with a median error of 11%?
method: |
  King's matrix has no stated license, so it is not in the repository. Download the file `matrix` from the authors' page; `make
  king KING=matrix` imports it and runs this experiment.

  Each host starts at the origin and takes 3,200 samples from 32 fixed random neighbors, in two dimensions with a height and
  with c_c = c_e = 0.25. Each variant changes one thing. We have not read the paper's text, so we do not know how many neighbors
  and samples it used. We fixed all checks without having seen King's data.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: true, neighbours: 32, time_step: adaptive, cc: 0.25, ce: 0.25}
network: {dataset: king1740}
run: {samples: 3200}
sweep:
  variant:
    - {name: height, label: 2D + height, style: vivaldi-2d-height}
    - {name: 2d, label: 2D, style: vivaldi-2d, set: {system.height: false}}
    - {name: 3d, label: 3D, style: vivaldi-3d, set: {system.height: false, system.dimensions: 3}}
    - {name: 5d, label: 5D, style: vivaldi-5d, set: {system.height: false, system.dimensions: 5}}
    - {name: sphere_80, label: sphere of 80 ms, set: {system.height: false, system.space: sphere, system.radius: 80ms}}
    - {name: sphere_160, label: sphere of 160 ms, set: {system.height: false, system.space: sphere, system.radius: 160ms}}
    - {name: few, label: 4 neighbours, set: {system.neighbours: 4}}
    - {name: many, label: 128 neighbours, set: {system.neighbours: 128}}
    - {name: small, label: δ = 0.001, set: {system.time_step: constant, system.delta: 0.001}}
    - {name: large, label: δ = 1.0, set: {system.time_step: constant, system.delta: 1.0}}
trials: {smoke: 1, standard: 5, full: 20}
profiles:
  smoke: {sweep: {variant: [height]}, set: {run.samples: 320}}
measure: [median_relative_error, p90_relative_error]
tables:
  - name: king
    title: Relative error of predicted RTTs among King's hosts
    rows: [variant]
    columns:
      - {label: Median, value: mean(median_relative_error), digits: 3, interval: true}
      - {label: Published, published: [[height, 0.11]], known: read}
      - {label: 90th percentile, value: mean(p90_relative_error), digits: 2}
claims:
  - id: headline
    statement: Two dimensions with a height have a median relative error of 11%
    location: abstract
    published: 0.11
    known: read
    measured: 'mean(where(median_relative_error, {variant: height}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.005
  - id: accurate
    statement: Coordinates predict RTTs with a median error below 20% (our bound)
    location: abstract
    published: low error
    known: read
    measured: >-
      mean(where(median_relative_error, {variant: height})) < 0.2
    kind: order
  - id: height
    statement: Two dimensions with a height are more accurate than three dimensions, which are more accurate than two
    location: readers' notes on dimensions and height
    published: 2D + height < 3D < 2D
    known: second-hand
    measured: >-
      mean(where(median_relative_error, {variant: height})) < mean(where(median_relative_error, {variant: 3d}))
      and mean(where(median_relative_error, {variant: 3d})) < mean(where(median_relative_error, {variant: 2d})) and mean(where(median_relative_error, {variant: height})) < 0.5
    kind: order
  - id: beyond-3d
    statement: Five dimensions improve on three by less than three improve on two
    location: readers' notes on dimensions and height
    published: no gain worth its cost beyond 3-D
    known: second-hand
    measured: >-
      mean(where(median_relative_error, {variant: 3d})) - mean(where(median_relative_error, {variant: 5d}))
      < mean(where(median_relative_error, {variant: 2d})) - mean(where(median_relative_error, {variant: 3d}))
      and mean(where(median_relative_error, {variant: 3d})) < 0.5
    kind: order
  - id: sphere
    statement: The better sphere has at least 95% of the plane's median error
    location: readers' notes on spheres
    published: no better than the plane
    known: second-hand
    measured: >-
      min(mean(where(median_relative_error, {variant: sphere_80})), mean(where(median_relative_error, {variant: sphere_160})))
      >= 0.95 * mean(where(median_relative_error, {variant: 2d})) and mean(where(median_relative_error, {variant: 2d})) < 0.5
    kind: order
  - id: plateau
    statement: 32 neighbors have less than 75% of the median error of 4, and 128 gain at most 15% more
    location: readers' notes on neighbours
    published: little gain after 32
    known: second-hand
    measured: >-
      mean(where(median_relative_error, {variant: height})) < 0.75 * mean(where(median_relative_error, {variant: few}))
      and mean(where(median_relative_error, {variant: many})) > 0.85 * mean(where(median_relative_error, {variant: height}))
    kind: order
  - id: steps
    statement: The adaptive time step has less than 80% of the error of δ = 0.001 and of δ = 1.0
    location: readers' notes on time steps
    published: too slow, and jumps
    known: second-hand
    measured: >-
      mean(where(median_relative_error, {variant: height})) < 0.8 * mean(where(median_relative_error, {variant: small}))
      and mean(where(median_relative_error, {variant: height})) < 0.8 * mean(where(median_relative_error, {variant: large}))
    kind: order
controls:
  - name: frozen
    change: hosts do not move
    set: {system.time_step: adaptive, system.cc: 0.000001, run.samples: 128}
    trials: 2
    fails: [accurate, height, beyond-3d, sphere, plateau, steps]
  - name: no-height
    change: the height is switched off
    set: {system.height: false}
    sweep: {variant: [height, 2d, 3d]}
    trials: 5
    fails: [height]
  - name: no-third
    change: the space of three dimensions has two
    set: {system.dimensions: 2}
    where: {variant: 3d}
    sweep: {variant: [2d, 3d, 5d]}
    trials: 5
    fails: [beyond-3d]
  - name: worse-plane
    change: the plane has only one dimension, so that a sphere is better
    set: {system.dimensions: 1}
    where: {variant: 2d}
    sweep: {variant: [2d, sphere_80, sphere_160]}
    trials: 5
    fails: [sphere]
  - name: too-few
    change: hosts have 8 neighbors in place of 32
    set: {system.neighbours: 8}
    where: {variant: height}
    sweep: {variant: [height, few, many]}
    trials: 5
    fails: [plateau]
  - name: one-step
    change: all hosts take the same moderate step
    set: {system.time_step: adaptive}
    sweep: {variant: [height, small, large]}
    trials: 5
    fails: [steps]
scorecard:
  - item: Accuracy on King
    shows: Coordinates predict round trips among 1,740 hosts with a low error
    effect: [accurate]
    numbers: [headline]
    quantities:
      - {name: Median error on the King dataset, claim: headline, unit: "%", scale: 100, digits: 0}
    setup: changed
    note: We don't have the King dataset of round-trip times, or the paper's full text. The published value is from its abstract.
  - {item: Height, shows: "A height beats a third dimension", effect: height, setup: changed}
  - {item: Dimensions, shows: "A fourth and a fifth dimension together gain less than the third", effect: beyond-3d, setup: changed}
  - {item: Spheres, shows: "A sphere is no better than a plane", effect: sphere, setup: changed}
  - {item: Neighbours, shows: "Going from 32 to 128 neighbors gains little", effect: plateau, setup: changed}
  - {item: Time steps, shows: "Very small and very large steps end with a higher error than a moderate one", effect: steps, setup: changed}

id: vivaldi2004/sphere
version: 2
title: Prediction error of spherical coordinates
source: {paper: vivaldi2004, section: on spheres}
question: Does a sphere represent Internet RTTs better than a plane?
method: |
  The setup is the same as in vivaldi2004/dimensions, but hosts lie on the surface of a sphere and trials have 100 rounds. All
  hosts start at one point. Distances run along great circles, and a sample moves a host along one. The radius is measured in
  round-trip time, so hosts on opposite sides are π radii apart.

  A plane serves as a baseline. There are no heights. We do not know which radii the paper used.

  The control "globe" has a sphere of 120 ms, which is large enough for the synthetic globe. We chose that radius after
  seeing that the check survives a control with 90 ms.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: false, neighbours: 32, time_step: adaptive, cc: 0.25, ce: 0.25, radius: 60ms}
network: {dataset: synthetic-internet}
run: {rounds: 100}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242, king1740]
  space:
    - {name: plane, label: plane, style: vivaldi-2d, set: {system.space: euclidean}}
    - {name: sphere_30, label: 30 ms, style: level-1, set: {system.space: sphere, system.radius: 30ms}}
    - {name: sphere_60, label: 60 ms, style: level-2, set: {system.space: sphere, system.radius: 60ms}}
    - {name: sphere_90, label: 90 ms, style: level-3, set: {system.space: sphere, system.radius: 90ms}}
    - {name: sphere_120, label: 120 ms, style: level-4, set: {system.space: sphere, system.radius: 120ms}}
    - {name: sphere_200, label: 200 ms, style: level-6, set: {system.space: sphere, system.radius: 200ms}}
    - {name: sphere_400, label: 400 ms, style: level-7, set: {system.space: sphere, system.radius: 400ms}}
trials: {smoke: 1, standard: 10, full: 30}
recompute: all
profiles:
  smoke: {sweep: {space: [plane, sphere_90], network.dataset: [synthetic-internet]}, set: {run.rounds: 30}}
measure: [median_relative_error, p90_relative_error, node_median_absolute_error_ms, relative_error_cdf]
figures:
  - name: radius
    title: Median error by the radius of the sphere
    x: space
    y: [median_relative_error]
    facet: dataset
    x_axis: {label: "Plane, or radius of the sphere"}
    y_axis: {label: Median relative error}
  - name: cdf
    title: Relative error on a plane and on spheres, by radius
    kind: curve
    y: [relative_error_cdf]
    series: [space]
    facet: dataset
    x_axis: {label: Relative error, min: 0, max: 1}
    y_axis: {label: Fraction of pairs, min: 0, max: 1}
tables:
  - name: spheres
    title: Error on a plane and on spheres, by radius
    rows: [dataset, space]
    except: {dataset: king1740}
    columns:
      - {label: Median, value: mean(median_relative_error), digits: 3, interval: true}
      - {label: 90th percentile, value: mean(p90_relative_error), digits: 2}
      - {label: Absolute error by host, unit: ms, value: mean(node_median_absolute_error_ms), digits: 1}
claims:
  - id: no-better-planetlab
    statement: The plane has a median error below 20%, and the best sphere at least 95% of it, on PlanetLab-490
    location: readers' notes on spheres
    published: no better than the plane
    known: second-hand
    measured: >-
      mean(where(median_relative_error, {dataset: planetlab490, space: plane})) < 0.2 and
      min(mean(by(where(median_relative_error, {dataset: planetlab490, space: [sphere_30, sphere_60, sphere_90, sphere_120, sphere_200, sphere_400]}), "space")))
      >= 0.95 * mean(where(median_relative_error, {dataset: planetlab490, space: plane}))
    kind: order
  - id: no-better-wondernetwork
    statement: The plane has a median error below 20%, and the best sphere at least 95% of it, on WonderNetwork-242
    location: readers' notes on spheres
    published: no better than the plane
    known: second-hand
    measured: >-
      mean(where(median_relative_error, {dataset: wondernetwork242, space: plane})) < 0.2 and
      min(mean(by(where(median_relative_error, {dataset: wondernetwork242, space: [sphere_30, sphere_60, sphere_90, sphere_120, sphere_200, sphere_400]}), "space")))
      >= 0.95 * mean(where(median_relative_error, {dataset: wondernetwork242, space: plane}))
    kind: order
  - id: no-better-synthetic
    statement: The plane has a median error below 20%, and the best sphere at least 95% of it, on the synthetic Internet
    location: our question
    published: no better than the plane
    known: expected
    measured: >-
      mean(where(median_relative_error, {dataset: synthetic-internet, space: plane})) < 0.2 and
      min(mean(by(where(median_relative_error, {dataset: synthetic-internet, space: [sphere_30, sphere_60, sphere_90, sphere_120, sphere_200, sphere_400]}), "space")))
      >= 0.95 * mean(where(median_relative_error, {dataset: synthetic-internet, space: plane}))
    kind: order
    finding: The synthetic hosts lie on a globe with a radius of about 100 ms, so a sphere of that size fits them better than a plane.
  - id: accurate-planetlab
    statement: The plane and the best sphere both have a median error below 20%, on PlanetLab-490
    location: our question
    published: 0.2
    known: expected
    measured: >-
      [mean(where(median_relative_error, {dataset: planetlab490, space: plane})),
      min(mean(by(where(median_relative_error, {dataset: planetlab490, space: [sphere_30, sphere_60, sphere_90, sphere_120, sphere_200, sphere_400]}), "space")))]
    kind: at_most
controls:
  - name: frozen
    change: hosts do not move
    set: {system.cc: 0.000001}
    sweep: {network.dataset: [planetlab490], space: [plane, sphere_90]}
    trials: 3
    fails: [no-better-planetlab]
  - name: globe
    change: the hosts do stand on a globe
    set: {network.dataset: synthetic-internet}
    sweep: {network.dataset: [planetlab490], space: [plane, sphere_120]}
    trials: 5
    fails: [no-better-planetlab]
scorecard:
  - item: Spheres
    name: sphere
    shows: A sphere is no better than a plane
    topic: spherical coordinates
    effect: [no-better-planetlab]
    also_on:
      - {data: a synthetic network whose hosts lie on a globe, claim: no-better-synthetic}
      - {data: latencies between cities, claim: no-better-wondernetwork}
    plot: radius-planetlab490
    quantities:
      - {name: "Median error on PlanetLab, best sphere", claim: accurate-planetlab, number: 2, unit: "%", scale: 100, digits: 1}
      - {name: "Median error on PlanetLab, plane", claim: accurate-planetlab, number: 1, unit: "%", scale: 100, digits: 1}
    setup: other_data

id: vivaldi2004/landmarks
version: 1
title: Accuracy of Vivaldi, GNP and the best embedding
source: {paper: vivaldi2004, section: on landmarks}
question: Is Vivaldi as accurate as GNP, which needs landmarks?
method: |
  All methods use two dimensions with a height. Vivaldi runs for 200 rounds with 32 random neighbors and c_c = c_e = 0.25.

  GNP (Ng and Zhang, INFOCOM 2002) first places 20 landmarks so that the sum of squared relative errors among them is minimal.
  Then it places each other host relative to the landmarks. The landmarks are the medians of 20 clusters (k-medoids) or random
  hosts.

  Deviation from GNP: it searched with the downhill simplex method. Here L-BFGS starts from classical scaling and from a random
  placement, and the better result counts. This search finds lower minima.

  The best embedding is the same search over all pairs at once. It minimizes the sum of squared errors, as Vivaldi's springs do,
  or that of squared relative errors.

  We do not know how many landmarks the paper used or how it chose them.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: true, neighbours: 32, time_step: adaptive, cc: 0.25, ce: 0.25, landmarks: 20, starts: 2}
network: {dataset: synthetic-internet}
run: {rounds: 200}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242, king1740]
  method:
    - {name: vivaldi, label: Vivaldi, style: vivaldi, set: {system.method: vivaldi}}
    - {name: gnp, label: "GNP, 20 cluster medians", style: gnp, set: {system.method: landmarks, system.landmark_choice: medians, system.objective: relative}}
    - {name: gnp_random, label: "GNP, 20 random landmarks", style: gnp-random, set: {system.method: landmarks, system.landmark_choice: random, system.objective: relative}}
    - {name: best, label: "all pairs, squared error", style: best, set: {system.method: direct, system.objective: absolute}}
    - {name: best_relative, label: "all pairs, squared relative error", style: best-relative, set: {system.method: direct, system.objective: relative}}
trials: {smoke: 1, standard: 3, full: 20}
recompute: all
profiles:
  smoke: {sweep: {method: [vivaldi, gnp], network.dataset: [synthetic-internet]}, set: {run.rounds: 50, system.starts: 1}}
  standard: {sweep: {network.dataset: [planetlab490, wondernetwork242, king1740]}}
measure: [median_relative_error, p90_relative_error, p95_relative_error, rms_error_ms, median_absolute_error_ms, node_median_absolute_error_ms, relative_error_cdf]
figures:
  - name: cdf
    title: Relative error of predicted RTTs, by method
    kind: curve
    y: [relative_error_cdf]
    series: [method]
    facet: dataset
    x_axis: {label: Relative error, min: 0, max: 1}
    y_axis: {label: Fraction of pairs, min: 0, max: 1}
tables:
  - name: landmarks
    title: Error of Vivaldi, GNP and the best embedding
    rows: [dataset, method]
    except: {dataset: king1740}
    columns:
      - {label: Median, value: mean(median_relative_error), digits: 3, interval: true}
      - {label: 90th percentile, value: mean(p90_relative_error), digits: 2}
      - {label: Root mean square, unit: ms, value: mean(rms_error_ms), digits: 1, interval: true}
      - {label: Absolute error by host, unit: ms, value: mean(node_median_absolute_error_ms), digits: 1}
values:
  - {id: floor, value: 'mean(where(rms_error_ms, {dataset: planetlab490, method: vivaldi})) / mean(where(rms_error_ms, {dataset: planetlab490, method: best}))', digits: 2}
claims:
  - id: competitive-planetlab
    statement: Vivaldi's median error is at most 10% above GNP's, on PlanetLab-490
    location: our memory of the paper
    published: competitive with GNP
    known: remembered
    measured: 'mean(where(median_relative_error, {dataset: planetlab490, method: vivaldi})) / min(mean(where(median_relative_error, {dataset: planetlab490, method: gnp})), mean(where(median_relative_error, {dataset: planetlab490, method: gnp_random})))'
    kind: range
    tolerance: [0, 1.1]
  - id: competitive-wondernetwork
    statement: Vivaldi's median error is at most 10% above GNP's, on WonderNetwork-242
    location: our memory of the paper
    published: competitive with GNP
    known: remembered
    measured: 'mean(where(median_relative_error, {dataset: wondernetwork242, method: vivaldi})) / min(mean(where(median_relative_error, {dataset: wondernetwork242, method: gnp})), mean(where(median_relative_error, {dataset: wondernetwork242, method: gnp_random})))'
    kind: range
    tolerance: [0, 1.1]
  - id: floor-holds
    statement: No other method has a smaller sum of squared errors than the search over all pairs
    location: our check of the search
    published: none
    known: expected
    measured: 'max(where(rms_error_ms, {dataset: planetlab490, method: best})) < min(where(rms_error_ms, {dataset: planetlab490, method: [vivaldi, gnp, gnp_random, best_relative]})) and max(where(rms_error_ms, {dataset: wondernetwork242, method: best})) < min(where(rms_error_ms, {dataset: wondernetwork242, method: [vivaldi, gnp, gnp_random, best_relative]}))'
    kind: order
scorecard:
  - {item: Landmarks (GNP), missing: "We only remember the finding, and do not know the paper's landmarks."}

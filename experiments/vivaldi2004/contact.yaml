id: vivaldi2004/contact
version: 2
title: Accuracy by the fraction of distant contacts
source: {paper: vivaldi2004, section: on distant contacts}
question: How many samples must come from distant hosts?
method: |
  400 hosts form a grid with a spacing of 10 ms and start at the origin, in two dimensions. Every second, each host samples one
  of its neighbors on the grid (four, or fewer at the edges). With probability p, it samples one of 9 fixed random distant hosts
  instead, as in the authors' simulator. The time step is adaptive, with c_c = c_e = 0.25.

  The 400 hosts and the 4 near neighbors come from our recollection of the paper; the spacing is ours. In the authors' simulator
  the grid's rows wrap around, which gives some hosts a distant neighbor even with p = 0. Ours do not.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: false, time_step: adaptive, cc: 0.25, ce: 0.25, neighbour_choice: near_far, near_within: 10ms, neighbours: 9, far_share: 0.05}
network: {grid: {nodes: 400, spacing: 10ms}}
run: {duration: 1000s, every: 20s}
sweep:
  far_share: [0, 0.02, 0.05, 0.1, 0.25, 0.5]
trials: {smoke: 1, standard: 10, full: 40}
recompute: 2 repetitions
profiles:
  smoke: {sweep: {far_share: [0, 0.05]}, set: {network.grid.nodes: 100, run.duration: 300s}}
measure: [error_over_time_ms, error_over_time, median_relative_error, node_median_absolute_error_ms, places]
figures:
  - name: error
    title: Error over time by the fraction p of distant contacts
    kind: curve
    statistic: median
    band: [0.25, 0.75]
    y: [error_over_time_ms]
    series: [far_share]
    levels: {far_share: "p = {}"}
    x_axis: {label: Time, unit: s}
    y_axis: {label: Median error of a host, unit: ms, scale: log}
  - name: map
    title: Final coordinates by the fraction p of distant contacts
    caption: The trials last 1,000 s. Each map is rotated and shifted onto the true grid.
    kind: map
    y: [places]
    series: [far_share]
    levels: {far_share: "p = {}"}
    where: {far_share: [0, 0.05, 0.5]}
claims:
  - id: near-only
    statement: With near contacts only, the error after 1000 s is still over 80% of that after 100 s; with half of them distant, it is not
    location: readers' notes on distant contacts
    published: near-only contact distorts the global shape
    known: second-hand
    measured: >-
      mean(at(where(error_over_time_ms, {far_share: 0}), 1000)) > 0.8 * mean(at(where(error_over_time_ms, {far_share: 0}), 100))
      and mean(at(where(error_over_time_ms, {far_share: 0.5}), 1000)) < 0.8 * mean(at(where(error_over_time_ms, {far_share: 0.5}), 100))
    kind: order
  - id: five-per-cent
    statement: With 5% distant contacts, the error after 1000 s is below 25% of the error with near contacts only
    location: readers' notes on distant contacts
    published: p = 5 % avoids it
    known: second-hand
    measured: 'mean(at(where(error_over_time_ms, {far_share: 0.05}), 1000)) / mean(at(where(error_over_time_ms, {far_share: 0}), 1000))'
    kind: range
    tolerance: [0, 0.25]
  - id: more-is-sooner
    statement: The larger the fraction of distant contacts, the lower the error after 300 s
    location: our memory of the paper
    published: higher p converges faster
    known: remembered
    measured: '[mean(at(where(error_over_time_ms, {far_share: 0}), 300)), mean(at(where(error_over_time_ms, {far_share: 0.02}), 300)), mean(at(where(error_over_time_ms, {far_share: 0.05}), 300)), mean(at(where(error_over_time_ms, {far_share: 0.1}), 300)), mean(at(where(error_over_time_ms, {far_share: 0.25}), 300)), mean(at(where(error_over_time_ms, {far_share: 0.5}), 300))]'
    kind: order
    order: falling
controls:
  - name: no-distant
    change: no contact is distant
    set: {system.far_share: 0}
    sweep: {far_share: [0, 0.05, 0.5]}
    trials: 10
    fails: [near-only, five-per-cent]
  - name: frozen
    change: hosts do not move
    set: {system.cc: 0.000001}
    sweep: {far_share: [0, 0.05, 0.5]}
    trials: 4
    fails: [near-only, five-per-cent]
scorecard:
  - item: Distant contacts
    name: contact
    shows: A few distant contacts untangle the map
    effect: [near-only, five-per-cent]
    quantities:
      - {name: Error with 5 % distant contacts, claim: five-per-cent, unit: "% of that with none", scale: 100, digits: 0}
    setup: changed
    note: We couldn't check our grid against the paper's.

id: vivaldi2004/newcomers-map
version: 1
title: Coordinates while new hosts join
source: {paper: vivaldi2004, section: on joining hosts}
question: What happens to stable coordinates when the number of hosts doubles?
method: |
  The setup is the same as in vivaldi2004/newcomers, with one trial. The maps show the hosts at several times after the join.
  Each map is rotated, mirrored and shifted onto the true grid, but not scaled. The times come from our recollection of the
  paper. Its figure number is not known.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: false, neighbours: 32, ce: 0.25}
network: {grid: {nodes: 400, spacing: 10ms}}
faults: [{at: 1000s, join: {nodes: 200}}]
run: {duration: 1300s, every: 1300s}
sweep:
  step:
    - {name: constant, label: constant, style: vivaldi-2d, set: {system.time_step: constant, system.delta: 0.05}}
    - {name: adaptive, label: adaptive, style: vivaldi-2d-height, set: {system.time_step: adaptive, system.cc: 0.25}}
  instant:
    - {name: 1s, label: 1 s, set: {run.duration: 1001s}}
    - {name: 10s, label: 10 s, set: {run.duration: 1010s}}
    - {name: 50s, label: 50 s, set: {run.duration: 1050s}}
    - {name: 300s, label: 300 s, set: {run.duration: 1300s}}
trials: {smoke: 1, standard: 1, full: 1}
profiles:
  smoke: {sweep: {instant: [1s, 300s]}, set: {network.grid.nodes: 100, faults.0.join.nodes: 50}}
measure: [places, node_median_absolute_error_ms]
figures:
  - name: newcomers-map
    title: Coordinates after new hosts joined the others
    caption: 200 new hosts joined 200 others. Times are counted from the join. There are no heights.
    kind: map
    y: [places]
    series: [step, instant]

id: currey2019/probing-pattern
version: 1
title: Accuracy of coordinates by probing pattern
source: {paper: currey2019}
question: Do coordinates converge faster with random probes than with probes along a ring or a tree?
method: |
  Each host of the dataset takes 600 samples, one per round, from the peer that its probing pattern selects.

  The patterns are all hosts in random order with repetition; all hosts in a shuffled order, as in SWIM; all hosts in one fixed
  circle that is the same for everybody; 32, 8 or 2 random neighbors that stay the same; the two neighbors on a ring; and the
  parent and children in a binary tree.

  Coordinates have two dimensions and a height and start at the origin, with the constants of the Vivaldi paper. The error is
  taken over all pairs, most of which a ring or a tree never probes.

  The talk expects random probes to converge much faster than a ring or a tree, and gives no numbers. The other patterns are our
  addition. We chose to report the errors after 600 samples after seeing results.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper}
network: {dataset: synthetic-internet}
run: {samples: 600}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242]
  pattern:
    - {name: random, label: 'all, random', style: pattern-random, set: {system.pattern: random}}
    - {name: round_robin, label: "all, shuffled", style: pattern-round-robin, set: {system.pattern: round_robin}}
    - {name: sweep, label: 'all, fixed circle', style: pattern-sweep, set: {system.pattern: sweep}}
    - {name: fixed32, label: "32 fixed", set: {system.pattern: fixed, system.neighbours: 32}}
    - {name: fixed8, label: "8 fixed", style: pattern-fixed, set: {system.pattern: fixed, system.neighbours: 8}}
    - {name: fixed2, label: "2 fixed", set: {system.pattern: fixed, system.neighbours: 2}}
    - {name: ring, label: ring, style: pattern-ring, set: {system.pattern: ring}}
    - {name: tree, label: tree, style: pattern-tree, set: {system.pattern: tree}}
trials: {smoke: 1, standard: 6, full: 50}
recompute: all
profiles:
  smoke: {sweep: {network.dataset: [synthetic-internet]}, set: {run.samples: 120}}
measure: [error_over_time]
figures:
  - name: probing-pattern
    kind: curve
    title: Error of coordinates by probing pattern
    caption: The lines of the three patterns that reach all hosts almost coincide.
    y: [error_over_time]
    series: [pattern]
    where: {pattern: [random, round_robin, sweep, fixed8, ring, tree]}
    facet: dataset
    statistic: mean
    show: [interval]
    x_axis: {label: Samples per host, scale: log, min: 1, max: 600}
    y_axis: {label: Median relative error, min: 0, max: 1}
tables:
  - name: probing-pattern-synthetic
    title: Median relative error by probing pattern, on the synthetic Internet
    caption: With fixed neighbors, the error is measured only after a host has sampled all of them, so 32 neighbors give no earlier value.
    rows: [pattern]
    where: {dataset: synthetic-internet}
    columns:
      - {label: 10 samples, value: 'pattern == "fixed32" ? "–" : mean(at(error_over_time, 10))', digits: 3}
      - {label: "30", value: 'pattern == "fixed32" ? "–" : mean(at(error_over_time, 30))', digits: 3}
      - {label: "100", value: 'mean(at(error_over_time, 100))', digits: 3, interval: true}
      - {label: "300", value: 'mean(at(error_over_time, 300))', digits: 3}
      - {label: "600", value: 'mean(at(error_over_time, 600))', digits: 3, interval: true}
  - name: probing-pattern-planetlab
    title: Median relative error by probing pattern, on PlanetLab-490
    caption: With fixed neighbors, the error is measured only after a host has sampled all of them, so 32 neighbors give no earlier value.
    rows: [pattern]
    where: {dataset: planetlab490}
    columns:
      - {label: 10 samples, value: 'pattern == "fixed32" ? "–" : mean(at(error_over_time, 10))', digits: 3}
      - {label: "30", value: 'pattern == "fixed32" ? "–" : mean(at(error_over_time, 30))', digits: 3}
      - {label: "100", value: 'mean(at(error_over_time, 100))', digits: 3, interval: true}
      - {label: "300", value: 'mean(at(error_over_time, 300))', digits: 3}
      - {label: "600", value: 'mean(at(error_over_time, 600))', digits: 3, interval: true}
  - name: probing-pattern-wondernetwork
    title: Median relative error by probing pattern, on WonderNetwork-242
    caption: With fixed neighbors, the error is measured only after a host has sampled all of them, so 32 neighbors give no earlier value.
    rows: [pattern]
    where: {dataset: wondernetwork242}
    columns:
      - {label: 10 samples, value: 'pattern == "fixed32" ? "–" : mean(at(error_over_time, 10))', digits: 3}
      - {label: "30", value: 'pattern == "fixed32" ? "–" : mean(at(error_over_time, 30))', digits: 3}
      - {label: "100", value: 'mean(at(error_over_time, 100))', digits: 3, interval: true}
      - {label: "300", value: 'mean(at(error_over_time, 300))', digits: 3}
      - {label: "600", value: 'mean(at(error_over_time, 600))', digits: 3, interval: true}
values: # random probes, the fixed circle, the ring, and the tree
  - id: final-planetlab
    value: >-
      [mean(at(where(error_over_time, {dataset: planetlab490, pattern: random}), 600)),
      mean(at(where(error_over_time, {dataset: planetlab490, pattern: sweep}), 600)),
      mean(at(where(error_over_time, {dataset: planetlab490, pattern: ring}), 600)),
      mean(at(where(error_over_time, {dataset: planetlab490, pattern: tree}), 600))]
claims:
  - id: random-synthetic
    statement: After 100 samples, random probes give more accurate coordinates than a ring or a tree, on the synthetic Internet
    location: the talk, on network distance
    published: random < ring, tree
    known: read
    measured: '[mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: random}), 100)), min([mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: ring}), 100)), mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: tree}), 100))])]'
    kind: order
    order: rising
  - id: diversity-synthetic
    statement: Probes to all hosts in one fixed circle give coordinates as accurate as random probes, on the synthetic Internet
    location: our question
    published: 1
    known: expected
    measured: '[mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: sweep}), 100)) / mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: random}), 100)), mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: sweep}), 600)) / mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: random}), 600))]'
    kind: range
    tolerance: [0.8, 1.25]
  - id: few-synthetic
    statement: Two random neighbors give coordinates no more accurate than the two neighbors on a ring, on the synthetic Internet
    location: our question
    published: 1 or more
    known: expected
    measured: 'mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: fixed2}), 600)) / mean(at(where(error_over_time, {dataset: synthetic-internet, pattern: ring}), 600))'
    kind: at_least
    expect: "1"
    tolerance: 15%
  - id: random-planetlab
    statement: After 100 samples, random probes give more accurate coordinates than a ring or a tree, on PlanetLab-490
    location: the talk, on network distance
    published: random < ring, tree
    known: read
    measured: '[mean(at(where(error_over_time, {dataset: planetlab490, pattern: random}), 100)), min([mean(at(where(error_over_time, {dataset: planetlab490, pattern: ring}), 100)), mean(at(where(error_over_time, {dataset: planetlab490, pattern: tree}), 100))])]'
    kind: order
    order: rising
  - id: diversity-planetlab
    statement: Probes to all hosts in one fixed circle give coordinates as accurate as random probes, on PlanetLab-490
    location: our question
    published: 1
    known: expected
    measured: '[mean(at(where(error_over_time, {dataset: planetlab490, pattern: sweep}), 100)) / mean(at(where(error_over_time, {dataset: planetlab490, pattern: random}), 100)), mean(at(where(error_over_time, {dataset: planetlab490, pattern: sweep}), 600)) / mean(at(where(error_over_time, {dataset: planetlab490, pattern: random}), 600))]'
    kind: range
    tolerance: [0.8, 1.25]
  - id: few-planetlab
    statement: Two random neighbors give coordinates no more accurate than the two neighbors on a ring, on PlanetLab-490
    location: our question
    published: 1 or more
    known: expected
    measured: 'mean(at(where(error_over_time, {dataset: planetlab490, pattern: fixed2}), 600)) / mean(at(where(error_over_time, {dataset: planetlab490, pattern: ring}), 600))'
    kind: at_least
    expect: "1"
    tolerance: 15%
  - id: random-wondernetwork
    statement: After 100 samples, random probes give more accurate coordinates than a ring or a tree, on WonderNetwork-242
    location: the talk, on network distance
    published: random < ring, tree
    known: read
    measured: '[mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: random}), 100)), min([mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: ring}), 100)), mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: tree}), 100))])]'
    kind: order
    order: rising
  - id: diversity-wondernetwork
    statement: Probes to all hosts in one fixed circle give coordinates as accurate as random probes, on WonderNetwork-242
    location: our question
    published: 1
    known: expected
    measured: '[mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: sweep}), 100)) / mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: random}), 100)), mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: sweep}), 600)) / mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: random}), 600))]'
    kind: range
    tolerance: [0.8, 1.25]
  - id: few-wondernetwork
    statement: Two random neighbors give coordinates no more accurate than the two neighbors on a ring, on WonderNetwork-242
    location: our question
    published: 1 or more
    known: expected
    measured: 'mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: fixed2}), 600)) / mean(at(where(error_over_time, {dataset: wondernetwork242, pattern: ring}), 600))'
    kind: at_least
    expect: "1"
    tolerance: 15%
controls:
  - name: one-pattern
    change: all hosts probe along a ring
    set: {system.pattern: ring}
    sweep: {network.dataset: [planetlab490], pattern: [random, ring, tree]}
    trials: 3
    fails: [random-planetlab]
scorecard:
  - item: Rings and trees
    shows: After 100 samples, random probes give better coordinates than a ring or a tree
    effect: [random-planetlab]
    also_on:
      - {data: the synthetic Internet, claim: random-synthetic}
      - {data: WonderNetwork-242, claim: random-wondernetwork}
    setup: changed
    note: The talk offers this as a guess.

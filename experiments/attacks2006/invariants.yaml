id: attacks2006/invariants
version: 1
title: What each of Newton's invariants contributes
source: {paper: newton2012}
question: Which of Newton's three invariants stops which lie?
method: |
  This repeats attacks2006/frog on the synthetic Internet, with hosts that check none, one, or all three of Newton's invariants.
  The paper credits the first with stopping frog boiling and the third with stopping random positions, but doesn't test them
  separately. We fixed the claims before any trial. The results apply to our interpretation (package vivaldi/newton), and not to
  the authors' code.

  The difference from the paper remains partly unexplained. With one seed and 30% attackers, stricter interpretations of the
  first two invariants nearly stop the drift, but the error still doubles, and the partition attack beats them all.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper, height: false, neighbours: 64, neighbour_choice: near_half}
network: {dataset: synthetic-internet}
run: {duration: 1800s, every: 60s, attack_after: 600}
sweep:
  lie:
    - {name: none, label: no liars, set: {system.attack: {kind: layers, share: 0, layers: [frog]}}}
    - name: frog10
      label: "frog boiling, 10 %"
      set: {system.attack: {kind: layers, share: 0.1, layers: [{frog: {reach: 300ms}}]}}
    - name: frog30
      label: "frog boiling, 30 %"
      set: {system.attack: {kind: layers, share: 0.3, layers: [{frog: {reach: 300ms}}]}}
    - name: partition30
      label: "partition, 30 %"
      set: {system.attack: {kind: layers, share: 0.3, layers: [{frog: {reach: 300ms, groups: 4}}]}}
    - name: random30
      label: "random places, 30 %"
      set: {system.attack: {kind: disorder, share: 0.3, reach: 100ms, delay: 1s}}
  guards:
    - {name: none, label: no guard, style: guard-none}
    - name: in1
      label: IN1 (centroid)
      style: guard-bound
      set: {system.layers: [{newton: {displacement: 0s, random_deviations: 0, near_deviations: 0}}]}
    - name: in2
      label: IN2 (near peers)
      style: guard-all
      set: {system.layers: [{newton: {centroid: 0s, random_deviations: 0, near_deviations: 0}}]}
    - name: in3
      label: IN3 (forces)
      style: guard-outlier
      set: {system.layers: [{newton: {centroid: 0s, displacement: 0s}}]}
    - {name: newton, label: Newton, style: guard-newton, set: {system.layers: [newton]}}
trials: {smoke: 1, standard: 6, full: 50}
recompute: 6 trials
profiles:
  smoke:
    sweep: {lie: [frog10], guards: [none, in1]}
    set: {run.duration: 180s, run.attack_after: 60}
measure: [honest_error, honest_error_ms, honest_error_over_time, centroid_drift_ms, refused_honest, refused_lies]
figures:
  - name: invariants
    kind: dots
    title: Error of honest hosts with each of Newton's invariants alone
    x: lie
    y: [{label: Median relative error of honest pairs, value: mean(honest_error)}]
    series: [guards]
    statistic: mean
    show: [interval]
    y_axis: {scale: log}
tables:
  - name: invariants
    title: Newton's invariants, alone and together
    rows: [lie, guards]
    columns:
      - {label: Honest error, value: mean(honest_error), digits: 3, interval: true}
      - {label: Absolute error, unit: ms, value: mean(honest_error_ms), digits: 2}
      - {label: Drift, unit: ms, value: mean(centroid_drift_ms), digits: 0}
      - {label: Honest samples rejected, value: mean(refused_honest), digits: 3}
      - {label: Lies rejected, value: mean(refused_lies), digits: 2}
values:
  - {id: frog10, value: 'mean(by(where(honest_error, {lie: frog10}), "guards"))'}
  - {id: in2-lies, value: 'mean(where(refused_lies, {lie: partition30, guards: in2}))'}
  - {id: in2-honest, value: 'mean(where(refused_honest, {lie: partition30, guards: in2}))'}
  - {id: drift, value: 'mean(where(centroid_drift_ms, {lie: frog10, guards: newton}))'}
claims:
  - id: centroid
    statement: Under frog boiling by 10%, the first invariant alone has at most 1.25 times the error of unattacked Vivaldi
    location: our reading of Newton's section V-A
    published: at most 1.25
    known: expected
    measured: >-
      mean(where(honest_error, {lie: frog10, guards: in1})) /
      mean(where(honest_error, {lie: none, guards: none}))
    kind: at_most
    expect: "1.25"
    digits: 2
    finding: >-
      As we read it, the invariant rejects one random neighbor at a time, and the other attackers go on pulling. The authors'
      version brings the centroid back to the origin (their Figure 7), so ours is probably weaker than theirs.
  - id: forces
    statement: When 30% report random positions, the third invariant alone at least halves the error
    location: our reading of Newton's section V-A
    published: at most 0.5
    known: expected
    measured: >-
      mean(where(honest_error, {lie: random30, guards: in3})) /
      mean(where(honest_error, {lie: random30, guards: none}))
    kind: at_most
    expect: "0.5"
    digits: 2
    finding: >-
      The invariant rejects fewer than half of these lies.

id: attacks2006/frog
version: 1
title: Frog boiling against our guards and Newton
source: {paper: newton2012}
question: Can a gradually growing lie get past defenses that reject the same lie told all at once?
method: |
  Following the Zage and Newton papers, coordinates have two dimensions and no height, and each host has 32 nearby and 32 random
  neighbors. Hosts take one sample per second for 1,800 s, and the attack starts at 600 s, as in Newton's PlanetLab calibration.
  Our datasets have about 250 hosts. Newton's simulations ran for 100,000 s on the 1,740-host King dataset, which we don't have.

  In frog boiling, attackers shift their reported position by 0.25 ms per reply, as in Becker's paper. The Newton paper gives no
  limit, so we stop at 300 ms, which an average attacker reaches at the end. In the partition attack, attackers drift in four
  directions. The sudden attack uses the full 300 ms immediately. Zage's random attack reports positions within 100 ms of the
  origin in each dimension (assuming that its unit is microseconds). We delay those replies by 0 to 1 s, whereas Zage uses 0.1
  to 1 s.

  The guards are described in attacks2006/disorder. Our outlier filter is simpler than Zage's. Packages vivaldi/frog and
  vivaldi/newton list the details that the papers leave unspecified. The rejection rate covers all replies since the attack
  began, including those sent while the shift was still small.

  We fixed the claims and control before any trial, but had seen how the guards fare against a different attack. We chose the
  attackers' 1% error estimate ourselves. We chose the attackers that report their true estimate, and the number of seeds, after
  seeing attacks2006/invariants.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper, height: false, neighbours: 64, neighbour_choice: near_half}
network: {dataset: synthetic-internet}
run: {duration: 1800s, every: 60s, attack_after: 600}
sweep:
  network.dataset: [synthetic-internet, wondernetwork242]
  lie:
    - {name: none, label: no liars, set: {system.attack: {kind: layers, share: 0, layers: [frog]}}}
    - name: sudden10
      label: "sudden lie, 10 %"
      set: {system.attack: {kind: layers, share: 0.1, layers: [{frog: {reach: 300ms, step: 300ms}}]}}
    - name: frog10
      label: "frog boiling, 10 %"
      set: {system.attack: {kind: layers, share: 0.1, layers: [{frog: {reach: 300ms}}]}}
    - name: partition10
      label: "partition, 10 %"
      set: {system.attack: {kind: layers, share: 0.1, layers: [{frog: {reach: 300ms, groups: 4}}]}}
    - name: sudden30
      label: "sudden lie, 30 %"
      set: {system.attack: {kind: layers, share: 0.3, layers: [{frog: {reach: 300ms, step: 300ms}}]}}
    - name: frog30
      label: "frog boiling, 30 %"
      set: {system.attack: {kind: layers, share: 0.3, layers: [{frog: {reach: 300ms}}]}}
    - name: modest30
      label: "frog with true error, 30 %"
      set: {system.attack: {kind: layers, share: 0.3, layers: [{frog: {reach: 300ms, claimed_error: 1.5}}]}}
    - name: partition30
      label: "partition, 30 %"
      set: {system.attack: {kind: layers, share: 0.3, layers: [{frog: {reach: 300ms, groups: 4}}]}}
    - name: random30
      label: "random places, 30 %"
      set: {system.attack: {kind: disorder, share: 0.3, reach: 100ms, delay: 1s}}
  guards:
    - {name: none, label: no guard, style: guard-none}
    - {name: outlier, label: outlier filter, style: guard-outlier, set: {system.guards: {outlier: 5}}}
    - {name: all, label: all our guards, style: guard-all, set: {system.guards: {max_step: 10ms, error_floor: 0.2, outlier: 5}}}
    - {name: newton, label: our Newton, style: guard-newton, set: {system.layers: [newton]}}
trials: {smoke: 1, standard: 4, full: 50}
recompute: 6 trials
profiles:
  smoke:
    sweep: {network.dataset: [synthetic-internet], lie: [none, frog30], guards: [none, newton]}
    set: {run.duration: 180s, run.attack_after: 60}
measure: [honest_error, honest_error_ms, honest_error_over_time, centroid_drift_ms, refused_honest, refused_lies]
figures:
  - name: frog
    kind: dots
    title: Error of honest hosts at the end of the attack
    caption: The lies last 20 minutes.
    x: lie
    y: [{label: Median relative error of honest pairs, value: mean(honest_error)}]
    series: [guards]
    facet: dataset
    statistic: mean
    show: [interval]
    y_axis: {scale: log}
  - name: frog-over-time
    kind: curve
    title: Frog boiling over time, on WonderNetwork-242
    caption: From 600 s on, 30% of the hosts lie.
    y: [honest_error_over_time]
    series: [guards]
    where: {dataset: wondernetwork242, lie: frog30}
    statistic: mean
    show: [interval]
    events: [{label: attack begins, key: run.attack_after}]
    x_axis: {label: Time, unit: s, min: 0, max: 1800}
    y_axis: {label: Median relative error of honest pairs, scale: log, min: 0.05, max: 2}
tables:
  - name: frog
    title: Slow and sudden lies
    rows: [dataset, lie, guards]
    columns:
      - {label: Honest error, value: mean(honest_error), digits: 3, interval: true}
      - {label: Absolute error, unit: ms, value: mean(honest_error_ms), digits: 2}
      - {label: Drift, unit: ms, value: mean(centroid_drift_ms), digits: 0}
      - {label: Honest samples rejected, value: mean(refused_honest), digits: 3}
      - {label: Lies rejected, value: mean(refused_lies), digits: 2}
  - name: frog-published
    title: Median errors on WonderNetwork-242, compared with those published for another dataset
    rows: [lie, guards]
    where: {dataset: wondernetwork242, lie: [none, frog10, partition10, frog30, partition30, random30], guards: [none, outlier, newton]}
    columns:
      - {label: Ours, unit: ms, value: mean(honest_error_ms), digits: 1, interval: true}
      - label: Newton's paper on King
        unit: ms
        known: digitised
        published: [
          [none, none, 18],
          [frog10, none, 42], [frog10, outlier, 32], [frog10, newton, 18],
          [partition10, none, 32], [partition10, outlier, 35], [partition10, newton, 17],
          [frog30, none, 93], [frog30, outlier, 75], [frog30, newton, 18],
          [partition30, none, 55], [partition30, outlier, 65], [partition30, newton, 18],
          [random30, none, 72], [random30, outlier, 26], [random30, newton, 18]]
      - {label: Zage's paper on King, unit: ms, known: read, published: [[none, outlier, 16], [random30, outlier, 22]]}
    notes:
      - >-
        The published values are the ends of the curves in Newton's Figures 5, 6 and 8, read to about 2 ms, and Zage's Table 2
        at the threshold 1.5. Their dataset, duration and outlier filter differ from ours, and their lies may, so no claim is
        evaluated against them. Our error is the median over honest hosts of each host's median.
values:
  - {id: none, value: 'mean(by(where(honest_error_ms, {dataset: wondernetwork242, lie: none}), "guards"))'}
  - {id: frog10, value: 'mean(by(where(honest_error_ms, {dataset: wondernetwork242, lie: frog10}), "guards"))'}
  - {id: frog30, value: 'mean(by(where(honest_error_ms, {dataset: wondernetwork242, lie: frog30}), "guards"))'}
  - {id: sudden30, value: 'mean(by(where(honest_error_ms, {dataset: wondernetwork242, lie: sudden30}), "guards"))'}
  - {id: modest30, value: 'mean(by(where(honest_error_ms, {dataset: wondernetwork242, lie: modest30}), "guards"))'}
  - {id: random30, value: 'mean(by(where(honest_error_ms, {dataset: wondernetwork242, lie: random30}), "guards"))'}
claims:
  - id: passes-synthetic
    statement: With 30% attackers, the outlier filter rejects at most half as many slow lies as sudden ones, on the synthetic Internet
    location: our question
    published: at most 0.5
    known: expected
    measured: >-
      mean(where(refused_lies, {dataset: synthetic-internet, lie: frog30, guards: outlier})) /
      mean(where(refused_lies, {dataset: synthetic-internet, lie: sudden30, guards: outlier}))
    kind: at_most
    expect: "0.5"
    digits: 2
    finding: >-
      With this many attackers, most of the sudden lies pass the filter too. attacks2006/pace tests fewer attackers.
  - id: harm-synthetic
    statement: Frog boiling by 30% of hosts at least doubles the error behind the outlier filter, on the synthetic Internet
    location: our reading of Newton's Figure 6
    published: at least 2
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: synthetic-internet, lie: frog30, guards: outlier})) /
      mean(where(honest_error, {dataset: synthetic-internet, lie: none, guards: outlier}))
    kind: at_least
    expect: "2"
    digits: 2
  - id: guarded-synthetic
    statement: With all our guards, frog boiling by 10% of hosts raises the error by at most 50%, on the synthetic Internet
    location: our question
    published: at most 1.5
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: synthetic-internet, lie: frog10, guards: all})) /
      mean(where(honest_error, {dataset: synthetic-internet, lie: none, guards: all}))
    kind: at_most
    expect: "1.5"
    digits: 2
  - id: newton10-synthetic
    statement: Under frog boiling by 10%, our Newton has at most 1.25 times unattacked Vivaldi's error, on the synthetic Internet
    location: our reading of Newton's Figure 6
    published: at most 1.25
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: synthetic-internet, lie: frog10, guards: newton})) /
      mean(where(honest_error, {dataset: synthetic-internet, lie: none, guards: none}))
    kind: at_most
    expect: "1.25"
    digits: 2
  - id: newton30-synthetic
    statement: Under frog boiling by 30%, our Newton has at most 1.25 times unattacked Vivaldi's error, on the synthetic Internet
    location: our reading of Newton's Figure 6
    published: at most 1.25
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: synthetic-internet, lie: frog30, guards: newton})) /
      mean(where(honest_error, {dataset: synthetic-internet, lie: none, guards: none}))
    kind: at_most
    expect: "1.25"
    digits: 2
    finding: >-
      This doesn't refute the paper. Our interpretation of the first two invariants is much less effective than it reports
      (attacks2006/invariants). Our dataset also differs, and our attack may.
  - id: passes-wondernetwork
    statement: With 30% attackers, the outlier filter rejects at most half as many slow lies as sudden ones, on WonderNetwork-242
    location: our question
    published: at most 0.5
    known: expected
    measured: >-
      mean(where(refused_lies, {dataset: wondernetwork242, lie: frog30, guards: outlier})) /
      mean(where(refused_lies, {dataset: wondernetwork242, lie: sudden30, guards: outlier}))
    kind: at_most
    expect: "0.5"
    digits: 2
    finding: >-
      With this many attackers, most of the sudden lies pass the filter too. attacks2006/pace tests fewer attackers.
  - id: harm-wondernetwork
    statement: Frog boiling by 30% of hosts at least doubles the error behind the outlier filter, on WonderNetwork-242
    location: our reading of Newton's Figure 6
    published: at least 2
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: wondernetwork242, lie: frog30, guards: outlier})) /
      mean(where(honest_error, {dataset: wondernetwork242, lie: none, guards: outlier}))
    kind: at_least
    expect: "2"
    digits: 2
  - id: guarded-wondernetwork
    statement: With all our guards, frog boiling by 10% of hosts raises the error by at most 50%, on WonderNetwork-242
    location: our question
    published: at most 1.5
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: wondernetwork242, lie: frog10, guards: all})) /
      mean(where(honest_error, {dataset: wondernetwork242, lie: none, guards: all}))
    kind: at_most
    expect: "1.5"
    digits: 2
  - id: newton10-wondernetwork
    statement: Under frog boiling by 10%, our Newton has at most 1.25 times unattacked Vivaldi's error, on WonderNetwork-242
    location: our reading of Newton's Figure 6
    published: at most 1.25
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: wondernetwork242, lie: frog10, guards: newton})) /
      mean(where(honest_error, {dataset: wondernetwork242, lie: none, guards: none}))
    kind: at_most
    expect: "1.25"
    digits: 2
  - id: newton30-wondernetwork
    statement: Under frog boiling by 30%, our Newton has at most 1.25 times unattacked Vivaldi's error, on WonderNetwork-242
    location: our reading of Newton's Figure 6
    published: at most 1.25
    known: expected
    measured: >-
      mean(where(honest_error, {dataset: wondernetwork242, lie: frog30, guards: newton})) /
      mean(where(honest_error, {dataset: wondernetwork242, lie: none, guards: none}))
    kind: at_most
    expect: "1.25"
    digits: 2
    finding: >-
      This doesn't refute the paper. Our interpretation of the first two invariants is much less effective than it reports
      (attacks2006/invariants). Our dataset also differs, and our attack may.
controls:
  - name: no-invariants
    change: Newton's three invariants are switched off
    set: {system.layers: [{newton: {centroid: 0s, displacement: 0s, random_deviations: 0, near_deviations: 0}}]}
    where: {guards: newton}
    sweep: {network.dataset: [synthetic-internet], lie: [none, frog10], guards: [none, newton]}
    trials: 4
    fails: [newton10-synthetic]

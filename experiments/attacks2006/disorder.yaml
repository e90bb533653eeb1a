id: attacks2006/disorder
version: 1
title: Disorder attack, in which hosts report random positions
source: {paper: kaafar2006}
question: How much harm do attackers cause by reporting random coordinates, and which defenses help?
method: |
  Each host takes 500 samples, one per round, in SWIM's shuffled order. Coordinates have two dimensions and a height, with the
  Vivaldi paper's constants. The attack starts after 250 rounds, and we measure the final error between honest hosts. In each
  reply, an attacker reports a 1% error estimate and a new random position up to 0.8 s from the origin in each dimension. It
  also delays the reply by up to 500 ms.

  We compare five defenses, or guards. Serf's settings take the median of a peer's last three round-trip times (RTTs). Bounds
  reject RTTs and distances over 1 s. Short steps limit movement to 10 ms per sample. The outlier filter rejects a sample whose
  prediction error exceeds five times the median of the last 32. The combined guards use the outlier filter, short steps, and a
  minimum of 0.2 for reported error estimates. The library's default limits (10 s for RTTs, 100 s for distances) always apply,
  but these attacks stay within them.

  We read only the papers' abstracts, which give the goals of the attacks. We chose the attackers' behavior and all parameters
  ourselves.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper, pattern: round_robin, attack: {kind: disorder, reach: 800ms, delay: 500ms, claimed_error: 0.01}}
network: {dataset: synthetic-internet}
run: {samples: 500, attack_after: 250}
sweep:
  network.dataset: [synthetic-internet, wondernetwork242]
  system.attack.share: [0, 0.05, 0.1, 0.2, 0.3, 0.5]
  guards:
    - {name: none, label: no guard, style: guard-none}
    - {name: serf, label: Serf's settings, style: serf, set: {system.preset: serf}}
    - {name: bound, label: bounds of 1 s, style: guard-bound, set: {system.guards: {max_rtt: 1s, max_distance: 1s}}}
    - {name: step, label: steps up to 10 ms, style: guard-step, set: {system.guards: {max_step: 10ms}}}
    - {name: outlier, label: outlier filter, style: guard-outlier, set: {system.guards: {outlier: 5}}}
    - {name: all, label: 'outliers, steps, error floor', style: guard-all, set: {system.guards: {max_step: 10ms, error_floor: 0.2, outlier: 5}}}
trials: {smoke: 1, standard: 4, full: 50}
recompute: all
profiles:
  smoke: {sweep: {network.dataset: [synthetic-internet], system.attack.share: [0, 0.2], guards: [none, all]}, set: {run.samples: 200, run.attack_after: 100}}
  standard: {sweep: {guards: [none, serf, outlier, all]}} # lure has the other two
measure: [honest_error, honest_error_p95, honest_error_ms, honest_error_over_time, displacement_ms, refused_honest, refused_lies]
figures:
  - name: disorder
    title: Error of honest hosts when others report random positions
    x: share
    y: [honest_error]
    series: [guards]
    facet: dataset
    statistic: mean
    show: [interval]
    x_axis: {label: Fraction of malicious hosts, min: 0, max: 0.5}
    y_axis: {label: Median relative error of honest pairs, scale: log, min: 0.05, max: 3}
  - name: disorder-over-time
    kind: curve
    title: Error of honest hosts when 20% of hosts begin to lie
    y: [honest_error_over_time]
    series: [guards]
    where: {share: 0.2}
    facet: dataset
    statistic: mean
    show: [interval]
    events: [{label: attack begins, key: run.attack_after}]
    x_axis: {label: Samples per host, min: 0, max: 500}
    y_axis: {label: Median relative error of honest pairs, scale: log, min: 0.05, max: 3}
tables:
  - name: disorder-synthetic
    title: Disorder attack, on the synthetic Internet
    rows: [guards, share]
    where: {dataset: synthetic-internet}
    columns:
      - {label: Honest error, value: mean(honest_error), digits: 3, interval: true}
      - {label: 95th percentile, value: mean(honest_error_p95), digits: 2}
      - {label: Absolute error, unit: ms, value: mean(honest_error_ms), digits: 1}
      - {label: Displacement, unit: ms, value: mean(displacement_ms), digits: 1}
      - {label: Honest samples rejected, value: mean(refused_honest), digits: 3}
      - {label: Lies rejected, value: mean(refused_lies), digits: 2}
    notes:
      - >-
        The outlier filter (MemberConfig.Outliers) discards a sample if its prediction error is over five times the recent median.
        With 20% attackers, it rejects 81% of their samples, and the error grows 1.3-fold. With 30% attackers, the error grows
        3.6-fold.
    # results: attacks2006/disorder.lies-refused% .harm-outlier
      - >-
        A step limit (Config.MaxStep) and a minimum for reported error estimates (PeerErrorFloor) strengthen the filter. With all
        three, the error grows 1.2-fold with 30% attackers, and 2.1-fold with 50%. Range checks (MaxRTT, MaxDistance) catch only
        accidents, such as NaN values, wrong units, and paused processes.
    # results: attacks2006/disorder.harm-guarded
      - >-
        Serf's latency filter depends on repeated samples, and doesn't stop this attack. With 5% attackers, Serf's error grows
        6-fold.
    # results: attacks2006/disorder.harm-serf
  - name: disorder-wondernetwork
    title: Disorder attack, on WonderNetwork-242
    rows: [guards, share]
    where: {dataset: wondernetwork242}
    columns:
      - {label: Honest error, value: mean(honest_error), digits: 3, interval: true}
      - {label: 95th percentile, value: mean(honest_error_p95), digits: 2}
      - {label: Absolute error, unit: ms, value: mean(honest_error_ms), digits: 1}
      - {label: Displacement, unit: ms, value: mean(displacement_ms), digits: 1}
      - {label: Honest samples rejected, value: mean(refused_honest), digits: 3}
      - {label: Lies rejected, value: mean(refused_lies), digits: 2}
values:
  - {id: lies-refused, value: 'mean(where(refused_lies, {dataset: synthetic-internet, guards: outlier, share: 0.2}))'}
  - {id: harm-outlier, value: 'mean(by(where(honest_error, {dataset: synthetic-internet, guards: outlier, share: [0.2, 0.3]}), "share")) / mean(where(honest_error, {dataset: synthetic-internet, guards: outlier, share: 0}))'}
  - {id: harm-guarded, value: 'mean(by(where(honest_error, {dataset: synthetic-internet, guards: all, share: [0.3, 0.5]}), "share")) / mean(where(honest_error, {dataset: synthetic-internet, guards: all, share: 0}))'}
  - {id: harm-serf, value: 'mean(where(honest_error, {dataset: synthetic-internet, guards: serf, share: 0.05})) / mean(where(honest_error, {dataset: synthetic-internet, guards: serf, share: 0}))'}
claims:
  - id: harm-synthetic
    statement: Without guards, 5% attackers at least double the error of honest hosts, on the synthetic Internet
    location: our question; the abstracts say that Vivaldi is susceptible
    published: at least 2
    known: expected
    measured: 'mean(where(honest_error, {dataset: synthetic-internet, guards: none, share: 0.05})) / mean(where(honest_error, {dataset: synthetic-internet, guards: none, share: 0}))'
    kind: at_least
    expect: "2"
    digits: 1
  - id: guarded-synthetic
    statement: With the combined guards, 20% attackers raise the error of honest hosts by less than 50%, on the synthetic Internet
    location: our question
    published: less than 1.5
    known: expected
    measured: 'mean(where(honest_error, {dataset: synthetic-internet, guards: all, share: 0.2})) / mean(where(honest_error, {dataset: synthetic-internet, guards: all, share: 0}))'
    kind: at_most
    expect: "1.5"
    digits: 2
  - id: free-synthetic
    statement: Without attackers, the combined guards do not raise the error, on the synthetic Internet
    location: our question
    published: 1 or less
    known: expected
    measured: 'mean(where(honest_error, {dataset: synthetic-internet, guards: all, share: 0})) / mean(where(honest_error, {dataset: synthetic-internet, guards: none, share: 0}))'
    kind: at_most
    expect: "1"
    tolerance: 5%
    digits: 2
  - id: half-synthetic
    statement: The combined guards reduce the harm of 50% attackers, but not to that of 20% attackers, on the synthetic Internet
    location: our question
    published: a fifth < half < half, unguarded
    known: expected
    measured: '[mean(where(honest_error, {dataset: synthetic-internet, guards: all, share: 0.2})), mean(where(honest_error, {dataset: synthetic-internet, guards: all, share: 0.5})), mean(where(honest_error, {dataset: synthetic-internet, guards: none, share: 0.5}))]'
    kind: order
    order: rising
  - id: harm-wondernetwork
    statement: Without guards, 5% attackers at least double the error of honest hosts, on WonderNetwork-242
    location: our question; the abstracts say that Vivaldi is susceptible
    published: at least 2
    known: expected
    measured: 'mean(where(honest_error, {dataset: wondernetwork242, guards: none, share: 0.05})) / mean(where(honest_error, {dataset: wondernetwork242, guards: none, share: 0}))'
    kind: at_least
    expect: "2"
    digits: 1
  - id: guarded-wondernetwork
    statement: With the combined guards, 20% attackers raise the error of honest hosts by less than 50%, on WonderNetwork-242
    location: our question
    published: less than 1.5
    known: expected
    measured: 'mean(where(honest_error, {dataset: wondernetwork242, guards: all, share: 0.2})) / mean(where(honest_error, {dataset: wondernetwork242, guards: all, share: 0}))'
    kind: at_most
    expect: "1.5"
    digits: 2
  - id: free-wondernetwork
    statement: Without attackers, the combined guards do not raise the error, on WonderNetwork-242
    location: our question
    published: 1 or less
    known: expected
    measured: 'mean(where(honest_error, {dataset: wondernetwork242, guards: all, share: 0})) / mean(where(honest_error, {dataset: wondernetwork242, guards: none, share: 0}))'
    kind: at_most
    expect: "1"
    tolerance: 5%
    digits: 2
  - id: half-wondernetwork
    statement: The combined guards reduce the harm of 50% attackers, but not to that of 20% attackers, on WonderNetwork-242
    location: our question
    published: a fifth < half < half, unguarded
    known: expected
    measured: '[mean(where(honest_error, {dataset: wondernetwork242, guards: all, share: 0.2})), mean(where(honest_error, {dataset: wondernetwork242, guards: all, share: 0.5})), mean(where(honest_error, {dataset: wondernetwork242, guards: none, share: 0.5}))]'
    kind: order
    order: rising

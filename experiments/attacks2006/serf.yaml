id: attacks2006/serf
version: 1
title: Serf's coordinates with and without Newton
source: {paper: newton2012}
question: Does Newton protect a live member's coordinates, and what does it cost when there is no attack?
method: |
  We run the attacks from attacks2006/frog against 100 hosts with the serf preset, which live members use. Each host takes one
  sample per second in SWIM's shuffled order, with 10% noise. The data center model has 12 racks and round-trip times of about 1 ms.
  A 0.25 ms step is large at that scale, so we add an attack that is 100 times smaller.

  Newton uses its paper's settings, and treats all peers as random, which they are in SWIM. It remembers only 64 of 99 peers, so
  its first two invariants have little history to work with. We fixed the claims before any trial. After seeing
  attacks2006/invariants, we reduced the seeds from six to four to save time.
worlds: [simulation]
system: {protocol: vivaldi, preset: serf, pattern: round_robin}
network: {noise: 0.1}
run: {duration: 1800s, attack_after: 600}
sweep:
  site:
    - {name: internet, label: synthetic Internet, set: {network.dataset: "synthetic-internet:100:1"}}
    - {name: centre, label: data centre, set: {network.transit_stub: {core: 500us, stub: 200us, uplink: 200us}}}
  lie:
    - {name: none, label: no liars}
    - name: sudden10
      label: "sudden lie, 10 %"
      set: {system.attack: {kind: layers, share: 0.1, layers: [{frog: {reach: 300ms, step: 300ms}}]}}
    - name: frog10
      label: "frog boiling, 10 %"
      set: {system.attack: {kind: layers, share: 0.1, layers: [{frog: {reach: 300ms}}]}}
    - name: small10
      label: "small frog boiling, 10 %"
      set: {system.attack: {kind: layers, share: 0.1, layers: [{frog: {reach: 3ms, step: 2500ns}}]}}
    - name: frog30
      label: "frog boiling, 30 %"
      set: {system.attack: {kind: layers, share: 0.3, layers: [{frog: {reach: 300ms}}]}}
  guards:
    - {name: none, label: Serf's settings, style: guard-none}
    - {name: newton, label: Newton, style: guard-newton, set: {system.layers: [newton]}}
    - name: random
      label: "Newton, no near peers"
      set: {system.layers: [{newton: {near_share: 0}}]}
trials: {smoke: 1, standard: 4, full: 50}
recompute: 6 trials
profiles:
  smoke:
    sweep: {site: [centre], lie: [none, frog10], guards: [none, newton]}
    set: {run.duration: 180s, run.attack_after: 60}
measure: [honest_error, honest_error_ms, honest_error_p95, centroid_drift_ms, refused_honest, refused_lies]
figures:
  - name: serf
    kind: dots
    title: Error of Serf's coordinates at the end of the attack
    caption: The lies last 20 minutes.
    x: lie
    y: [{label: Median relative error of honest pairs, value: mean(honest_error)}]
    series: [guards]
    facet: site
    statistic: mean
    show: [interval]
    y_axis: {scale: log}
tables:
  - name: serf
    title: Serf's coordinates with and without Newton
    rows: [site, lie, guards]
    columns:
      - {label: Honest error, value: mean(honest_error), digits: 3, interval: true}
      - {label: Absolute error, unit: ms, value: mean(honest_error_ms), digits: 2}
      - {label: Drift, unit: ms, value: mean(centroid_drift_ms), digits: 0}
      - {label: Honest samples rejected, value: mean(refused_honest), digits: 3}
      - {label: Lies rejected, value: mean(refused_lies), digits: 2}
      - {label: 95th percentile of the error, value: mean(honest_error_p95), digits: 2}
values:
  - {id: internet-none, value: 'mean(by(where(honest_error, {site: internet, lie: none}), "guards"))'}
  - {id: internet-frog10, value: 'mean(by(where(honest_error, {site: internet, lie: frog10}), "guards"))'}
  - {id: internet-frog30, value: 'mean(by(where(honest_error, {site: internet, lie: frog30}), "guards"))'}
  - {id: centre-none, value: 'mean(by(where(honest_error, {site: centre, lie: none}), "guards"))'}
  - {id: centre-frog10, value: 'mean(by(where(honest_error, {site: centre, lie: frog10}), "guards"))'}
  - {id: centre-frog30, value: 'mean(by(where(honest_error, {site: centre, lie: frog30}), "guards"))'}
  - {id: refused, value: 'mean(by(where(refused_honest, {site: internet, lie: none}), "guards"))'}
claims:
  - id: free-internet
    statement: Without attackers, Newton raises the error by at most 10%, on the synthetic Internet
    location: our question
    published: at most 1.1
    known: expected
    measured: >-
      mean(where(honest_error, {site: internet, lie: none, guards: newton})) /
      mean(where(honest_error, {site: internet, lie: none, guards: none}))
    kind: at_most
    expect: "1.1"
    digits: 2
  - id: helps-internet
    statement: Under frog boiling by 10% of hosts, Newton at least halves the error, on the synthetic Internet
    location: our question
    published: at most 0.5
    known: expected
    measured: >-
      mean(where(honest_error, {site: internet, lie: frog10, guards: newton})) /
      mean(where(honest_error, {site: internet, lie: frog10, guards: none}))
    kind: at_most
    expect: "0.5"
    digits: 2
  - id: free-centre
    statement: Without attackers, Newton raises the error by at most 10%, in a data center
    location: our question
    published: at most 1.1
    known: expected
    measured: >-
      mean(where(honest_error, {site: centre, lie: none, guards: newton})) /
      mean(where(honest_error, {site: centre, lie: none, guards: none}))
    kind: at_most
    expect: "1.1"
    digits: 2
  - id: helps-centre
    statement: Under frog boiling by 10% of hosts, Newton at least halves the error, in a data center
    location: our question
    published: at most 0.5
    known: expected
    measured: >-
      mean(where(honest_error, {site: centre, lie: frog10, guards: newton})) /
      mean(where(honest_error, {site: centre, lie: frog10, guards: none}))
    kind: at_most
    expect: "0.5"
    digits: 2

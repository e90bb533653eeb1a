id: ledlie2007/decay
version: 1
title: Neighbor decay with samples from passing traffic
source: {paper: ledlie2007, section: "4.2"}
question: Does neighbor decay help a host that hears from each peer only one to three times?
method: |
  The 490 hosts of PlanetLab-490 replay the dataset's 18 time slices three times. Each host takes eight samples per
  slice, with log-normal noise (sigma 0.2).

  The samples come from one of two sources. Passing peers imitate application traffic, so a host hears from a random
  peer one to three times in a row and then from another. Fixed neighbors are 32 random hosts that stay the same.

  With neighbor decay, each sample moves the host by the springs of all recent peers, up to 32 or 128, weighted by
  their freshness. The error is that of the predictions in the second half. The parts of the paper that we
  read give no numbers for neighbor decay alone.

  We added the claims passing-hurts and steadies-both after seeing results.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 4, height: true, neighbours: 32}
network: {dataset: planetlab490, frames: 18, noise: 0.2}
run: {samples_per_frame: 8, passes: 3}
sweep:
  contact:
    - {name: fixed, label: fixed neighbours, set: {system.pattern: fixed}}
    - {name: gossip, label: passing peers, set: {system.pattern: gossip}}
  decay:
    - {name: none, label: none, set: {system.decay_neighbours: 0}}
    - {name: of32, label: 32 peers, set: {system.decay_neighbours: 32}}
    - {name: of128, label: 128 peers, set: {system.decay_neighbours: 128}}
trials: {smoke: 1, standard: 3, full: 30}
recompute: all
profiles:
  smoke: {sweep: {decay: [none, of32]}, set: {run.passes: 1}}
measure: [median_sample_error, p95_sample_error, instability_ms, sample_error_over_time]
figures:
  - name: error-over-time
    title: Prediction error with and without neighbor decay
    kind: curve
    y: [sample_error_over_time]
    series: [decay]
    facet: contact
    x_axis: {label: Time, unit: slices}
    y_axis: {label: Median relative error, min: 0, max: 0.6}
tables:
  - name: decay
    title: Prediction error and instability with and without neighbor decay
    rows: [contact, decay]
    columns:
      - {label: Median error, value: mean(median_sample_error), digits: 3, interval: true}
      - {label: 95th percentile, value: mean(p95_sample_error), digits: 2}
      - {label: Instability, value: mean(instability_ms), unit: ms per slice, digits: 2}
values:
  - {id: error-gain, value: '1 - mean(where(median_sample_error, {contact: gossip, decay: of32})) / mean(where(median_sample_error, {contact: gossip, decay: none}))'}
  - {id: steadier-by, value: 'mean(where(instability_ms, {contact: gossip, decay: none})) / mean(by(where(instability_ms, {contact: gossip, decay: [of32, of128]}), "decay"))'}
claims:
  - id: helps-passing
    statement: With samples from passing peers, neighbor decay lowers the median error
    location: section 4.2
    published: lower
    known: derived
    measured: 'mean(where(median_sample_error, {contact: gossip, decay: of32})) < mean(where(median_sample_error, {contact: gossip, decay: none}))'
    kind: order
  - id: steadier
    statement: With samples from passing peers, neighbor decay lowers the instability of coordinates
    location: section 4.2
    published: steadier
    known: derived
    measured: 'mean(where(instability_ms, {contact: gossip, decay: of32})) < mean(where(instability_ms, {contact: gossip, decay: none}))'
    kind: order
  - id: passing-hurts
    statement: Without neighbor decay, the median error is at least 10% higher with passing peers than with fixed neighbors
    location: our question
    published: 1.1
    known: expected
    measured: 'mean(where(median_sample_error, {contact: gossip, decay: none})) / mean(where(median_sample_error, {contact: fixed, decay: none}))'
    kind: at_least
    finding: Our passing peers don't cause the problem that the paper solves with neighbor decay.
  - id: steadies-both
    statement: Neighbor decay makes coordinates at least five times as steady, with passing peers and with fixed neighbors
    location: our question
    published: 5
    known: expected
    measured: >-
      [mean(where(instability_ms, {contact: gossip, decay: none})) / mean(where(instability_ms, {contact: gossip, decay: of32})),
      mean(where(instability_ms, {contact: fixed, decay: none})) / mean(where(instability_ms, {contact: fixed, decay: of32}))]
    kind: at_least
controls:
  - name: no-decay
    change: neighbor decay is switched off
    set: {system.decay_neighbours: 0}
    sweep: {contact: [gossip], decay: [none, of32]}
    trials: 3
    fails: [helps-passing, steadier]
scorecard:
  - item: Section 4.2
    shows: Neighbor decay steadies coordinates, and costs no accuracy
    effect: [helps-passing, steadier]
    quantities:
      - {name: "Factor by which decay steadies coordinates, with passing peers", claim: steadies-both, number: 1, digits: 1}
      - {name: The same factor with fixed neighbors, claim: steadies-both, number: 2, digits: 1}
    setup: other_data
    note: We don't reproduce the problem that the paper solves, because passing peers give the same error as fixed neighbors even without decay. With passing peers, decay lowers the median error by only 0.8%.
    # results: ledlie2007/decay.error-gain%

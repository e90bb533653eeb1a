id: ledlie2007/filters
version: 3
title: Latency filters and update filters on recorded RTTs
source: {paper: ledlie2006, section: abstract}
question: Do a latency filter and an update filter make coordinates steadier without making them less accurate?
method: |
  The 99 personal devices of Seattle-99 replay the dataset's 688 time slices. In each slice, each device takes four samples,
  each from one of its 32 fixed random neighbors. Coordinates have three dimensions and no height (adaptive time step, c_c = c_e
  = 0.25).

  Before a device uses a sample, it predicts it from the application coordinates of both devices. The error is that of these
  predictions. The instability is the movement of application coordinates. Both are measured in the second half of the stream.

  Deviation from the paper: its stream of 270 PlanetLab hosts is not public.

  MP(h, p) is the p-th percentile of the last h samples by nearest rank, so MP(4, 25) is the minimum of four. The reference
  values come from our second implementation on the same data. It measures movement from the end of one slice to the end of the
  next.

  We raised the trials of the control never-fires from 3 to 10 after seeing its results, because fewer tied trials decide no claim.
  We also chose the bound of 10% in the claim "stability" after seeing that coordinates which never move gain about 5%.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 3, height: false, neighbours: 32}
network: {dataset: seattle99, frames: 688}
run: {samples_per_frame: 4}
sweep:
  variant:
    - {name: raw, label: no filter, style: vivaldi-2d, set: {system.filter_window: 0}}
    - {name: median3, label: median of 3, style: vivaldi-3d, set: {system.filter_window: 3, system.filter_percentile: 50}}
    - {name: median5, label: median of 5, set: {system.filter_window: 5, system.filter_percentile: 50}}
    - {name: mp4_50, label: "MP(4, 50)", set: {system.filter_window: 4, system.filter_percentile: 50}}
    - {name: mp4_25, label: "MP(4, 25)", style: vivaldi-5d, set: {system.filter_window: 4, system.filter_percentile: 25}}
    - {name: mp8_25, label: "MP(8, 25)", set: {system.filter_window: 8, system.filter_percentile: 25}}
    - {name: mp16_25, label: "MP(16, 25)", style: vivaldi-2d-height, set: {system.filter_window: 16, system.filter_percentile: 25}}
    - {name: relative_01, label: "MP(4, 25) + RELATIVE 0.1", set: {system.filter_window: 4, system.filter_percentile: 25, system.update_rule: relative, system.update_window: 16, system.epsilon_r: 0.1}}
    - {name: relative_03, label: "MP(4, 25) + RELATIVE 0.3", set: {system.filter_window: 4, system.filter_percentile: 25, system.update_rule: relative, system.update_window: 16, system.epsilon_r: 0.3}}
    - {name: relative_10, label: "MP(4, 25) + RELATIVE 1.0", set: {system.filter_window: 4, system.filter_percentile: 25, system.update_rule: relative, system.update_window: 16, system.epsilon_r: 1.0}}
    - {name: energy_2, label: "MP(4, 25) + ENERGY 2 ms", set: {system.filter_window: 4, system.filter_percentile: 25, system.update_rule: energy, system.update_window: 32, system.tau: 2ms}}
    - {name: energy_8, label: "MP(4, 25) + ENERGY 8 ms", style: vivaldi-3d-height, set: {system.filter_window: 4, system.filter_percentile: 25, system.update_rule: energy, system.update_window: 32, system.tau: 8ms}}
    - {name: energy_32, label: "MP(4, 25) + ENERGY 32 ms", set: {system.filter_window: 4, system.filter_percentile: 25, system.update_rule: energy, system.update_window: 32, system.tau: 32ms}}
trials: {smoke: 1, standard: 5, full: 30}
recompute: all
profiles:
  smoke: {sweep: {variant: [raw, mp4_25, energy_8]}, set: {network.frames: 100}}
  standard: {sweep: {variant: [raw, median3, median5, mp4_50, mp4_25, mp8_25, mp16_25, relative_03, energy_8]}}
measure: [median_sample_error, p95_sample_error, instability_ms, frame_movement_ms, changes, refused, sample_error_over_time]
figures:
  - name: error-over-time
    title: Prediction error over time by filter
    kind: curve
    y: [sample_error_over_time]
    series: [variant]
    where: {variant: [raw, median3, mp4_25, mp16_25, energy_8]}
    x_axis: {label: Time, unit: slices}
    y_axis: {label: Median relative error, min: 0, max: 0.8}
    caption: Each point covers one hundredth of the stream. Some parts of the stream are noisier than others.
tables:
  - name: filters
    title: Prediction error and movement by filter
    caption: The dataset is Seattle-99.
    rows: [variant]
    columns:
      - {label: Median error, value: mean(median_sample_error), digits: 3, interval: true}
      - {label: 95th percentile, value: mean(p95_sample_error), digits: 2}
      - {label: Instability, value: mean(instability_ms), unit: ms per slice, digits: 2}
      - {label: Net movement, value: mean(frame_movement_ms), unit: ms, digits: 2}
      - {label: Changes, value: mean(changes), unit: per slice, digits: 2}
    notes:
      - >-
        Instability adds up all movements of the application coordinate. Net movement is the distance between its positions at
        the start and at the end of a slice.
values:
  - {id: steadier, value: '1 - mean(where(instability_ms, {variant: energy_8})) / mean(where(instability_ms, {variant: raw}))', digits: 3}
claims:
  - id: stability
    statement: Both filters together remove at least 90% of the instability, and at least 10% of the median error (our bounds)
    location: abstract
    published: steadier and more accurate
    known: read
    measured: >-
      mean(where(instability_ms, {variant: energy_8})) < 0.1 * mean(where(instability_ms, {variant: raw}))
      and mean(where(median_sample_error, {variant: energy_8})) < 0.9 * mean(where(median_sample_error, {variant: raw}))
    kind: order
  - id: accuracy
    statement: Both filters together reduce the median error by 54%
    location: our question; the paper has other data
    published: 0.54
    known: expected
    measured: '1 - mean(where(median_sample_error, {variant: energy_8})) / mean(where(median_sample_error, {variant: raw}))'
    kind: absolute
    tolerance: 0.1
    finding: >-
      The filters reduce the error by less than published, here and in our second implementation. Our stream comes from home
      devices with a resolution of 10 ms, the paper's from PlanetLab. Much of the remaining error is probably noise of the
      predicted sample itself (not measured).
  - id: tail
    statement: The latency filter reduces the 95th percentile of errors by at least 50%
    location: our reading of the abstract
    published: 0.5
    known: expected
    measured: '1 - mean(where(p95_sample_error, {variant: mp4_25})) / mean(where(p95_sample_error, {variant: raw}))'
    kind: at_least
  - id: short-low
    statement: The latency filter MP(4, 25) gives a lower median error than the median MP(4, 50)
    location: our memory of the paper
    published: MP(4, 25) < MP(4, 50)
    known: remembered
    measured: 'mean(where(median_sample_error, {variant: mp4_25})) < mean(where(median_sample_error, {variant: mp4_50}))'
    kind: order
  - id: update-filter-free
    statement: An update filter halves the instability, and raises the median error by at most 2%
    location: our reading of the abstract
    published: no loss
    known: expected
    measured: >-
      max(mean(where(instability_ms, {variant: energy_8})), mean(where(instability_ms, {variant: relative_03})))
      < 0.5 * mean(where(instability_ms, {variant: mp4_25}))
      and max(mean(where(median_sample_error, {variant: energy_8})), mean(where(median_sample_error, {variant: relative_03})))
      <= 1.02 * mean(where(median_sample_error, {variant: mp4_25}))
    kind: order
  - id: reference-raw
    statement: Without filters, the median error is 0.63, as in our second implementation
    location: a second implementation of ours, which is not published
    published: 0.629
    known: expected
    measured: 'mean(where(median_sample_error, {variant: raw}))'
    kind: relative
    tolerance: 10%
  - id: reference-mp
    statement: With latency filters, the median errors match those of our second implementation
    location: a second implementation of ours, which is not published
    published: [0.598, 0.570, 0.536, 0.467, 0.442, 0.424]
    known: expected
    measured: 'mean(by(where(median_sample_error, {variant: [median3, median5, mp4_50, mp4_25, mp8_25, mp16_25]}), "variant"))'
    kind: relative
    tolerance: 5%
controls:
  - name: never-fires
    change: the update filter never fires
    set: {system.tau: 1000s}
    where: {variant: energy_8}
    sweep: {variant: [raw, mp4_25, relative_03, energy_8]}
    trials: 10
    fails: [stability, update-filter-free]
  - name: no-update-filter
    change: the update filter is switched off
    set: {system.update_rule: always}
    where: {variant: [relative_03, energy_8]}
    sweep: {variant: [raw, mp4_25, relative_03, energy_8]}
    trials: 3
    fails: [stability, update-filter-free]
  - name: no-latency-filter
    change: the latency filter is switched off
    set: {system.filter_window: 0}
    sweep: {variant: [raw, energy_8]}
    trials: 3
    fails: [stability]
scorecard:
  - item: Abstract
    shows: Filters make coordinates steadier and more accurate
    effect: [stability]
    quantities:
      - {name: Reduction of the median error, claim: accuracy, unit: "%", scale: 100, digits: 0}
    setup: other_data
    note: We miss the 54% that the paper reports on its own data. On ours, even coordinates that never move have a slightly lower median error than unfiltered ones.

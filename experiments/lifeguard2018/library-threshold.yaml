id: lifeguard2018/library-threshold
version: 1
title: Table V on unmodified memberlist v0.1.0
source: {paper: lifeguard2018, table: V}
question: Does Lifeguard detect real failures as fast as SWIM in the authors' own library, without calibration?
method: |
  This is the paper's Threshold experiment for SWIM and Lifeguard, on 128 members of unmodified memberlist v0.1.0 in virtual
  time, configured as in lifeguard2018/library. After 15 s, C members have their messages blocked once for time D. We measure the
  time from the start of the block until the first and the last unblocked member declare a blocked member dead.

  We use the paper's nine values of C and its ten repetitions, but only its two longest blocks. The other four are shorter than
  the minimum suspicion timeout of 10.5 s, so they yield no detections. A trial ends 12 s after the longest block.

  The checks, tolerances, and seeds were fixed before these trials, but after a pilot of one repetition with other seeds. The
  tolerances are 5% for medians, 10% for 99th percentiles, and the scorecard's 25% for 99.9th percentiles, which rest on about
  three values each.

  Measuring the sweep again with `--rerecord` takes about 40 CPU-minutes.
worlds: [memberlist-2017]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  suspicion_mult: 5
  reconnect_interval: 30s
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, s: 0, beta: 1}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 16, blocked: 1s, normal: 1s, for: 1ms, whole_blocks: true}}]
run: {warmup: 15s, duration: 60s, seed_by_faults: true, seed_offset: 10000}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [16384ms, 32768ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.s: 7, system.lifeguard.beta: 6}}
trials: {smoke: 1, standard: 10, full: 10}
profiles:
  smoke: {sweep: {faults.0.slow.members: [8], faults.0.slow.blocked: [32768ms]}}
measure: [anomaly_detection, anomaly_dissemination]
tables:
  - name: table5
    title: Latency of the first detection, in seconds
    rows: [config]
    columns:
      - {label: "Median", value: 'median(anomaly_detection)', digits: 2, interval: true}
      - {label: "Median, published", published: [[swim, 12.44], [lifeguard, 12.45]], known: second-hand, digits: 2}
      - {label: "99%", value: 'quantile(anomaly_detection, 0.99)', digits: 2, interval: true}
      - {label: "99%, published", published: [[swim, 16.96], [lifeguard, 17.9]], known: second-hand, digits: 2}
      - {label: "99.9%", value: 'quantile(anomaly_detection, 0.999)', digits: 2, interval: true}
      - {label: "99.9%, published", published: [[swim, 19.4], [lifeguard, 21.2]], known: second-hand, digits: 2}
  - name: table5-full
    title: Latency of full dissemination, in seconds
    rows: [config]
    columns:
      - {label: "Median", value: 'median(anomaly_dissemination)', digits: 2, interval: true}
      - {label: "Median, published", published: [[swim, 12.9], [lifeguard, 12.91]], known: second-hand, digits: 2}
      - {label: "99%", value: 'quantile(anomaly_dissemination, 0.99)', digits: 2, interval: true}
      - {label: "99%, published", published: [[swim, 16.93], [lifeguard, 18.05]], known: second-hand, digits: 2}
      - {label: "99.9%", value: 'quantile(anomaly_dissemination, 0.999)', digits: 2, interval: true}
      - {label: "99.9%, published", published: [[swim, 20.17], [lifeguard, 21.68]], known: second-hand, digits: 2}
claims:
  - id: as-fast
    statement: "In memberlist v0.1.0, Lifeguard's median time to the first detection is within 5% of SWIM's"
    location: table V
    published: 100.08
    known: second-hand
    measured: '100 * median(where(anomaly_detection, {config: lifeguard})) / median(where(anomaly_detection, {config: swim}))'
    kind: range
    tolerance: [95, 105]
    unit: "% of SWIM"
  - id: first-median
    each: config
    statement: "{}: first detection, median, is within 5% of the published time"
    location: table V
    published: {swim: 12.44, lifeguard: 12.45}
    known: second-hand
    measured: 'median(where(anomaly_detection, {config: {}}))'
    kind: relative
    tolerance: 5%
    unit: s
  - id: first-99
    each: config
    statement: "{}: first detection, 99%, is within 10% of the published time"
    location: table V
    published: {swim: 16.96, lifeguard: 17.9}
    known: second-hand
    measured: 'quantile(where(anomaly_detection, {config: {}}), 0.99)'
    kind: relative
    tolerance: 10%
    unit: s
  - id: first-999
    each: config
    statement: "{}: first detection, 99.9%, is within 25% of the published time"
    location: table V
    published: {swim: 19.4, lifeguard: 21.2}
    known: second-hand
    measured: 'quantile(where(anomaly_detection, {config: {}}), 0.999)'
    kind: relative
    tolerance: 25%
    unit: s
  - id: full-median
    each: config
    statement: "{}: full dissemination, median, is within 5% of the published time"
    location: table V
    published: {swim: 12.9, lifeguard: 12.91}
    known: second-hand
    measured: 'median(where(anomaly_dissemination, {config: {}}))'
    kind: relative
    tolerance: 5%
    unit: s
  - id: full-99
    each: config
    statement: "{}: full dissemination, 99%, is within 10% of the published time"
    location: table V
    published: {swim: 16.93, lifeguard: 18.05}
    known: second-hand
    measured: 'quantile(where(anomaly_dissemination, {config: {}}), 0.99)'
    kind: relative
    tolerance: 10%
    unit: s
  - id: full-999
    each: config
    statement: "{}: full dissemination, 99.9%, is within 25% of the published time"
    location: table V
    published: {swim: 20.17, lifeguard: 21.68}
    known: second-hand
    measured: 'quantile(where(anomaly_dissemination, {config: {}}), 0.999)'
    kind: relative
    tolerance: 25%
    unit: s
  - id: first-99-share
    statement: "Lifeguard's first detection, 99%, as a percentage of SWIM's, is within 10% of the published value"
    location: table VII
    published: 105.54
    known: second-hand
    measured: '100 * quantile(where(anomaly_detection, {config: lifeguard}), 0.99) / quantile(where(anomaly_detection, {config: swim}), 0.99)'
    kind: relative
    tolerance: 10%
    unit: "% of SWIM"
  - id: first-999-share
    statement: "Lifeguard's first detection, 99.9%, as a percentage of SWIM's, is within 25% of the published value"
    location: table VII
    published: 109.28
    known: second-hand
    measured: '100 * quantile(where(anomaly_detection, {config: lifeguard}), 0.999) / quantile(where(anomaly_detection, {config: swim}), 0.999)'
    kind: relative
    tolerance: 25%
    unit: "% of SWIM"
  - id: full-median-share
    statement: "Lifeguard's full dissemination, median, as a percentage of SWIM's, is within 5% of the published value"
    location: table VII
    published: 100.08
    known: second-hand
    measured: '100 * median(where(anomaly_dissemination, {config: lifeguard})) / median(where(anomaly_dissemination, {config: swim}))'
    kind: relative
    tolerance: 5%
    unit: "% of SWIM"
  - id: full-99-share
    statement: "Lifeguard's full dissemination, 99%, as a percentage of SWIM's, is within 10% of the published value"
    location: table VII
    published: 106.62
    known: second-hand
    measured: '100 * quantile(where(anomaly_dissemination, {config: lifeguard}), 0.99) / quantile(where(anomaly_dissemination, {config: swim}), 0.99)'
    kind: relative
    tolerance: 10%
    unit: "% of SWIM"
  - id: full-999-share
    statement: "Lifeguard's full dissemination, 99.9%, as a percentage of SWIM's, is within 25% of the published value"
    location: table VII
    published: 107.49
    known: second-hand
    measured: '100 * quantile(where(anomaly_dissemination, {config: lifeguard}), 0.999) / quantile(where(anomaly_dissemination, {config: swim}), 0.999)'
    kind: relative
    tolerance: 25%
    unit: "% of SWIM"
controls:
  - name: long-timeout
    change: a suspicion lasts twice as long, as if confirmations did not bring it down to the minimum
    set: {system.suspicion_mult: 10}
    where: {config: lifeguard}
    sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], config: [swim, lifeguard]}
    trials: 5
    fails: [as-fast]
scorecard:
  - item: Table V on memberlist
    repeats: Table V
    shows: In the authors' library, without calibration, Lifeguard typically detects isolated failures as fast as SWIM
    effect: [as-fast]
    quantities:
      - {name: "Median time to detect a failure with Lifeguard in unmodified memberlist v0.1.0", claim: first-median-lifeguard, digits: 2, headline: true}
      - {name: "Median time to detect a failure with SWIM", claim: first-median-swim, digits: 2}
    setup: changed
    note: We ran memberlist without Consul, and only with the two blocks that are long enough to be detected. memberlist can't disable nacks, confirmations or the Buddy System, so this experiment can't test the other three variants.

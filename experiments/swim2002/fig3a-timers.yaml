id: swim2002/fig3a-timers
version: 1
title: First detection with the timers that Figure 3 suggests
source: {paper: swim2002, figure: "3(a)"}
question: Do we get the published detection times if members ping every 2.5 s and probes fail after 1 s?
method: |
  This repeats swim2002/fig3a in elapsed time, with different timers. Members ping every 2.5 s, as the waves in
  swim2002/fig3b-timers suggest. The verdict_timer layer fails a probe 1 s after its ping, because the four earliest published
  detections took 0.47 to 0.57 periods. Suspicion is off, so a failed probe immediately declares its target dead. Times are in
  the paper's stated period of 2 s.

  We chose both timers and the check's thresholds after seeing the published values, so this interpretation isn't scored.
worlds: [simulation]
system: {protocol: swim, preset: paper, ping_req_members: 1, protocol_period: 2.5s, suspicion: false, layers: [{verdict_timer: {after: 1s}}]}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [75s, 77.5s]}, crash: {members: 1}}] # after 30 pings, as in fig3a
run: {duration: 115s}
sweep:
  members: [8, 9, 10, 11, 12, 13, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 37, 38, 40]
trials: {smoke: 5, standard: 40, full: 400}
recompute: 20 trials
profiles:
  smoke: {sweep: {members: [8, 24, 40]}}
measure: [first_verdict_s]
figures:
  - name: fig3a-timers
    title: Time to first detection, with other timers
    caption: >-
      A member pings every 2.5 s with a 1 s probe deadline, and a period is 2 s. We chose both timers after seeing the published
      values.
    kind: cdf
    y: [{label: simulated, value: first_verdict_s / 2, style: swim}]
    series: []
    x_axis: {label: First detection, unit: periods, min: 0, max: 6}
    y_axis: {label: Fraction of crashes, min: 0, max: 1}
    published:
      - label: 29 crashes, published
        known: digitised
        source: figure 3(a), sorted
        draw: step
        points: [
          [0.47, 0.034], [0.50, 0.069], [0.53, 0.103], [0.57, 0.138], [0.68, 0.172], [0.80, 0.207], [0.82, 0.241], [1.04, 0.276],
          [1.16, 0.310], [1.27, 0.345], [1.28, 0.379], [1.38, 0.414], [1.48, 0.448], [1.52, 0.483], [1.56, 0.517], [1.61, 0.552],
          [1.64, 0.586], [1.65, 0.621], [1.98, 0.655], [2.05, 0.690], [2.08, 0.724], [2.12, 0.759], [2.33, 0.793], [2.52, 0.828],
          [2.96, 0.862], [3.42, 0.897], [3.52, 0.931], [3.58, 0.966], [4.44, 1.0]]
tables:
  - name: detection
    title: Time to first detection, in periods
    caption: A period is 2 s.
    rows: [members]
    columns:
      - {label: Mean, value: mean(first_verdict_s) / 2, digits: 2, interval: true}
      - {label: Shortest, value: min(first_verdict_s) / 2, digits: 2}
claims:
  - id: some-sooner
    statement: With these timers, at least 10% of the crashes are detected in less than 2 s
    location: our interpretation of figure 3(a)
    published: 0.241
    known: derived
    measured: fraction(first_verdict_s < 2)
    kind: at_least
    expect: "0.1"
  - id: sample-mean
    statement: With these timers, the first detection takes 1.76 periods of 2 s on average, as in the 29 published crashes
    location: figure 3(a)
    published: 1.757
    known: derived
    measured: mean(first_verdict_s) / 2
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: sooner-than-a-period
    statement: With these timers, 24% of crashes (7 of the 29 published) are detected in less than 2 s
    location: figure 3(a)
    published: 0.241
    known: derived
    measured: fraction(first_verdict_s < 2)
    kind: agrees
    repetitions: 1
controls:
  - name: no-timer
    change: a probe fails only when its period ends
    set: {system.layers: []}
    sweep: {members: [8, 24]}
    trials: 40
    fails: [some-sooner]
scorecard:
  - item: Figure 3(a) with other timers
    repeats: Figure 3(a)
    shows: A shorter probe timeout detects some crashes within one period
    effect: [some-sooner]
    quantities:
      - {name: Mean time to detect a crash, claim: sample-mean}
      - {name: Crashes detected within one period, claim: sooner-than-a-period, unit: "%", scale: 100, digits: 0}
    setup: fitted
    note: Members ping every 2.5 s and time out after 1 s. We fitted both values to the published points. The paper's text gives 2 s for both.

id: swim2002/fig3a
version: 2
title: Time until a crash is first detected
source: {paper: swim2002, figure: "3(a)"}
question: How long does it take to detect a crash, and does it take longer in a larger cluster?
method: |
  One of N members crashes. The measured time ends when the first probe of that member fails, which is at the end of the
  prober's protocol period (section 3.1). The experiment measures it in two ways.

  "Rounds" follows the analysis. All members start their periods together and choose targets at random, the crash falls
  just before a period, and the result is a number of periods.

  "In elapsed time" follows the implementation. Members start their periods at independent times and choose targets round-robin
  (section 4.3), the crash happens at any time, and the result is clock time.

  The cluster sizes are those of the 29 published crashes, one crash each.
worlds: [simulation]
system: {protocol: swim, preset: paper, ping_req_members: 1}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [60s, 62s]}, crash: {members: 1}}]
run: {duration: 300s, stop_when: detected}
sweep:
  members: [8, 9, 10, 11, 12, 13, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 37, 38, 40]
  timing:
    - name: rounds
      label: rounds, random targets
      style: swim-infection
      set: {system.phases: synchronised, system.selection: random, faults.0.at: 59.99s}
    - name: elapsed
      label: elapsed time, round-robin
      style: swim-infection-suspicion
      set: {system.phases: uniform, system.selection: round_robin}
trials: {smoke: 5, standard: 200, full: 2000}
profiles:
  smoke: {sweep: {members: [8, 24, 40]}}
measure: [first_detection, undetected]
figures:
  - name: fig3a
    title: Time from a crash to its first detection, in elapsed time
    caption: >-
      Each published point is a single crash, and the dashed line is our mean of these 29 digitized points. Our line is the mean
      of many crashes, in elapsed time, as the paper's test bed measured them. Figure fig3a-means adds the paper's prediction.
    x: members
    y: [{label: "ours, mean of many crashes", value: first_detection, style: swim-infection-suspicion}]
    series: []
    where: {timing: elapsed}
    statistic: mean
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 4, max: 44}
    y_axis: {label: First detection, unit: protocol periods, min: 0, max: 5}
    reference: [{label: "mean of the published crashes, 1.76", y: "1.757"}]
    published:
      - label: single crashes, published
        known: digitised
        source: figure 3(a)
        points: [[8, 2.08], [9, 2.05], [10, 1.04], [11, 0.53], [12, 0.82], [13, 3.58], [15, 3.52], [16, 3.42], [17, 2.52], [18, 1.16], [19, 2.33], [20, 2.96], [21, 1.48], [22, 1.38], [23, 1.27], [24, 1.56], [26, 0.80], [27, 4.44], [28, 0.50], [29, 1.65], [30, 1.64], [31, 1.28], [32, 0.68], [33, 1.98], [34, 1.61], [35, 1.52], [37, 0.57], [38, 0.47], [40, 2.12]]
  - name: fig3a-earliest
    title: Time from a crash to its first detection, and the earliest time that the protocol allows
    caption: >-
      Each published point is a single crash, and our line is the mean of many crashes. As the paper describes it, a probe
      fails only at the end of its period, so no crash can be detected in less than one period.
    x: members
    y: [{label: "simulated, mean", value: first_detection, style: swim-infection-suspicion}]
    series: []
    where: {timing: elapsed}
    statistic: mean
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 4, max: 52}
    y_axis: {label: First detection, unit: protocol periods, min: 0, max: 5}
    reference: [{label: earliest possible, y: "1"}]
    published:
      - label: published crashes
        known: digitised
        source: figure 3(a)
        points: [[8, 2.08], [9, 2.05], [10, 1.04], [11, 0.53], [12, 0.82], [13, 3.58], [15, 3.52], [16, 3.42], [17, 2.52], [18, 1.16], [19, 2.33], [20, 2.96], [21, 1.48], [22, 1.38], [23, 1.27], [24, 1.56], [26, 0.80], [27, 4.44], [28, 0.50], [29, 1.65], [30, 1.64], [31, 1.28], [32, 0.68], [33, 1.98], [34, 1.61], [35, 1.52], [37, 0.57], [38, 0.47], [40, 2.12]]
  - name: fig3a-means
    title: Mean time to first detection, in rounds and in elapsed time
    caption: >-
      "In rounds" counts whole periods, as the paper's prediction does. "In elapsed time" is the time that passes. The value
      1.76 is our mean of the 29 digitized points of figure 3(a). The vertical axis does not start at 0.
    x: members
    y: [first_detection]
    series: [timing]
    levels: {timing: "ours: {}"}
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 4, max: 44}
    y_axis: {label: First detection, unit: protocol periods, min: 1.2, max: 2.4}
    reference:
      - {label: "mean of the published crashes, 1.76", y: "1.757"}
      - {label: "predicted in rounds, e/(e−1) = 1.58", y: detection_time(1)}
  - name: fig3a-distribution
    title: Distribution of the time to first detection
    caption: >-
      In the simulator a probe fails at the end of its period, so every detection takes at least one period. A quarter of the
      published crashes were detected sooner.
    kind: cdf
    y: [first_detection]
    series: [timing]
    levels: {timing: "ours: {}"}
    x_axis: {label: First detection, unit: protocol periods, min: 0, max: 6}
    y_axis: {label: Fraction of crashes, min: 0, max: 1}
    published:
      - label: 29 crashes, published
        known: digitised
        source: figure 3(a), sorted
        draw: step
        points: [[0.47, 0.034], [0.50, 0.069], [0.53, 0.103], [0.57, 0.138], [0.68, 0.172], [0.80, 0.207], [0.82, 0.241], [1.04, 0.276], [1.16, 0.310], [1.27, 0.345], [1.28, 0.379], [1.38, 0.414], [1.48, 0.448], [1.52, 0.483], [1.56, 0.517], [1.61, 0.552], [1.64, 0.586], [1.65, 0.621], [1.98, 0.655], [2.05, 0.690], [2.08, 0.724], [2.12, 0.759], [2.33, 0.793], [2.52, 0.828], [2.96, 0.862], [3.42, 0.897], [3.52, 0.931], [3.58, 0.966], [4.44, 1.0]]
tables:
  - name: detection
    title: Time to first detection, in protocol periods
    rows: [members]
    columns:
      - {label: Rounds, value: 'mean(where(first_detection, {timing: rounds}))', digits: 2, interval: true}
      - {label: Elapsed time, value: 'mean(where(first_detection, {timing: elapsed}))', digits: 2, interval: true}
      - {label: "Elapsed time, shortest", value: 'min(where(first_detection, {timing: elapsed}))', digits: 2}
values:
  - {id: elapsed-min, value: 'min(where(first_detection, {timing: elapsed}))', unit: periods, digits: 2}
claims:
  - id: rounds
    statement: Counted in rounds, the first detection of a crash takes e/(e-1) = 1.58 periods on average
    location: section 3.1
    published: 1.582
    known: analytic
    measured: 'mean(where(first_detection, {timing: rounds}))'
    kind: relative
    tolerance: 5%
    unit: periods
  - id: elapsed
    statement: Measured in elapsed time, the first detection of a crash takes 2 - 1/n periods on average
    location: derived from section 3.1
    known: expected
    expect: mean(2 - 1 / members)
    measured: 'mean(where(first_detection, {timing: elapsed}))'
    kind: relative
    tolerance: 5%
    unit: periods
  - id: sample-mean
    statement: The first detection takes 1.76 periods on average, as in the 29 published crashes
    location: figure 3(a)
    published: 1.757
    known: derived
    measured: 'mean(where(first_detection, {timing: elapsed}))'
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: sooner-than-a-period
    statement: 24% of crashes (7 of the 29 published) are detected in less than one protocol period
    location: figure 3(a)
    published: 0.241
    known: derived
    measured: 'fraction(where(first_detection, {timing: elapsed}) < 1)'
    kind: agrees
    finding: >-
      By section 3.1 a probe fails at the end of its protocol period, so without packet loss no detection takes less than one period. The
      published points fit an implementation that declares a failure 0.4 to 1 period after the ping (notebook 1). The paper
      does not mention this; swim2002/fig3a-timers tries it.
    repetitions: 1
  - id: no-trend
    statement: The time to first detection does not depend on the cluster size
    location: section 5, figure 3(a)
    published: no correlation
    known: read
    measured: 'slope(where(first_detection, {timing: elapsed}), "members")'
    kind: trend
    trend: none
    tolerance: 0.01 # a third of a period from 8 to 40 members; chosen with results in view
    unit: periods per member
controls:
  - name: few-probers
    change: only three members of the larger cluster probe
    set: {faults.1: {at: 50s, pause: {members: 36, for: 250s}}}
    where: {members: 40}
    sweep: {members: [8, 40], timing: [elapsed]}
    trials: 100
    fails: [no-trend]
scorecard:
  - item: Figure 3(a)
    topic: detection time
    shows: Time to first suspect a crash doesn't depend on cluster size
    effect: [no-trend]
    numbers: [sample-mean, sooner-than-a-period]
    table:
      rows:
        - {name: Mean time to detect a crash (periods), claim: sample-mean, digits: 2}
        - {name: "Crashes detected within one period (%)", claim: sooner-than-a-period, scale: 100, digits: 0}
    quantities:
      - {name: Mean time to detect a crash, claim: sample-mean, headline: true}
      - {name: Crashes detected within one period, claim: sooner-than-a-period, unit: "%", scale: 100, digits: 0, cause: "timers, because our model fits this figure better with other ones", tested_by: swim2002/fig3a-timers}
    setup: same
    note: Seven of the 29 published crashes were detected within one period, which the protocol as described cannot do without packet loss.

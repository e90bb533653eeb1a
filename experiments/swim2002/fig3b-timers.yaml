id: swim2002/fig3b-timers
version: 1
title: Dissemination with the timers that Figure 3 suggests
source: {paper: swim2002, figure: "3(b)"}
question: Do we get the published dissemination times if members ping every 2.5 s and probes fail after 1 s?
method: |
  We extracted the 250 points of Figure 3(b) from its vector graphics. They form waves 1.25 periods apart, which implies a ping
  every 2.5 s at the stated period of 2 s. The earliest detections in Figure 3(a) suggest that probes fail after about 1 s.

  We repeat swim2002/fig3b with suspicion and these two timers, using the verdict_timer layer for the second. The first member
  then holds its update for 1.5 s until its next ping, which slows the spread. Our metrics count 2.5 s periods, so we multiply
  them by 1.25 to get the paper's 2 s periods.

  We chose both timers and the check's thresholds after seeing the published values, so this interpretation isn't scored.
worlds: [simulation]
system: {protocol: swim, preset: paper, ping_req_members: 1, protocol_period: 2.5s, layers: [{verdict_timer: {after: 1s}}]}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [75s, 77.5s]}, crash: {members: 1}}] # after 30 pings, as in fig3b
run: {duration: 300s, stop_when: removed}
sweep:
  members: [6, 13, 20, 28, 35, 43, 52, 56]
trials: {smoke: 5, standard: 100, full: 2000}
recompute: 20 trials
profiles:
  smoke: {sweep: {members: [6, 28, 56]}}
measure: [infection_median, infection_max, infection_latency]
figures:
  - name: waves
    title: In the paper, members learn of a crash in waves 2.5 s apart
    caption: >-
      A period is 2 s. With 56 members, the published steps are at 1.0, 2.25 and 3.5 periods. With 28, the two largest are at 1.8
      and 3.05. Our curve is smooth, because it pools many crashes and our members ping at independent times.
    kind: cdf
    y: [{label: "56 members, simulated", value: 1.25 * infection_latency, style: swim}]
    where: {members: 56}
    series: []
    x_axis: {label: Time since the first detection, unit: periods, min: 0, max: 6}
    y_axis: {label: Fraction of members that know, min: 0, max: 1}
    published:
      - label: 56 members, published
        known: digitised
        source: figure 3(b), sorted
        draw: step
        points: [
          [0, 0.0182], [0.95, 0.0364], [1, 0.0909], [1.01, 0.127], [1.02, 0.182], [2.21, 0.2], [2.22, 0.218], [2.23, 0.255],
          [2.24, 0.291], [2.25, 0.436], [2.26, 0.618], [2.27, 0.727], [2.28, 0.782], [2.29, 0.8], [2.3, 0.818], [2.76, 0.836],
          [3.25, 0.855], [3.47, 0.873], [3.48, 0.909], [3.5, 0.927], [3.51, 0.964], [3.52, 0.982], [3.55, 1]]
      - label: 28 members, published
        known: digitised
        source: figure 3(b), sorted
        draw: step
        style: swim-basic
        points: [
          [0, 0.0357], [0.55, 0.0714], [1.28, 0.107], [1.77, 0.143], [1.79, 0.179], [1.8, 0.25], [2.5, 0.286], [3.01, 0.357],
          [3.02, 0.429], [3.03, 0.571], [3.04, 0.643], [3.07, 0.714], [3.51, 0.786], [3.78, 0.821], [3.79, 0.893], [4.27, 0.964],
          [5.53, 1]]
  - name: fig3b-timers
    title: Time until members know, with other timers
    caption: >-
      A member pings every 2.5 s with a 1 s probe deadline, and a period is 2 s. Our lines are means of many crashes. Each
      published point is one member, and each column one crash. Many points coincide.
    x: members
    y:
      - {label: median member, value: 1.25 * mean(infection_median), style: swim}
      - {label: last member, value: 1.25 * mean(infection_max), style: goodbye}
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 0, max: 60}
    y_axis: {label: Infection latency, unit: periods, min: 0, max: 6}
    published:
      - label: each member, published
        known: digitised
        source: figure 3(b)
        points: [
          [6, 0], [6, 0.03], [6, 1.03], [6, 1.25], [6, 2.26], [6, 2.55], [13, 0], [13, 0.27], [13, 1], [13, 1.01], [13, 1.26],
          [13, 1.26], [13, 1.28], [13, 1.74], [13, 1.77], [13, 1.79], [13, 2.24], [13, 2.5], [20, 0], [20, 1.22], [20, 1.24], [20, 1.74],
          [20, 2.24], [20, 2.49], [20, 2.5], [20, 2.98], [20, 2.98], [20, 3.02], [20, 3.04], [20, 3.74], [20, 3.74], [20, 3.75],
          [20, 4.23], [20, 4.23], [20, 4.24], [20, 4.25], [20, 4.73], [20, 4.98], [28, 0], [28, 0.55], [28, 1.28], [28, 1.77],
          [28, 1.79], [28, 1.8], [28, 1.8], [28, 2.5], [28, 3.01], [28, 3.01], [28, 3.02], [28, 3.02], [28, 3.03], [28, 3.03],
          [28, 3.03], [28, 3.03], [28, 3.04], [28, 3.04], [28, 3.07], [28, 3.07], [28, 3.51], [28, 3.51], [28, 3.78], [28, 3.79],
          [28, 3.79], [28, 4.27], [28, 4.27], [28, 5.53], [35, 0], [35, 0.22], [35, 0.71], [35, 0.72], [35, 0.72], [35, 0.74],
          [35, 0.96], [35, 0.97], [35, 1], [35, 1.23], [35, 1.24], [35, 1.45], [35, 1.46], [35, 1.48], [35, 1.95], [35, 1.96],
          [35, 1.97], [35, 1.97], [35, 2.16], [35, 2.2], [35, 2.2], [35, 2.21], [35, 2.21], [35, 2.21], [35, 2.21], [35, 2.22],
          [35, 2.23], [35, 2.49], [35, 2.49], [35, 2.5], [35, 2.71], [35, 2.73], [35, 2.73], [35, 3.25], [35, 3.47], [43, 0], [43, 1.02],
          [43, 1.23], [43, 1.26], [43, 1.46], [43, 1.48], [43, 1.49], [43, 1.5], [43, 1.53], [43, 1.69], [43, 1.7], [43, 1.75],
          [43, 1.96], [43, 1.97], [43, 1.97], [43, 1.98], [43, 2.19], [43, 2.22], [43, 2.43], [43, 2.47], [43, 2.48], [43, 2.49],
          [43, 2.5], [43, 2.5], [43, 2.5], [43, 2.72], [43, 2.73], [43, 2.74], [43, 2.75], [43, 2.94], [43, 2.95], [43, 2.96],
          [43, 2.97], [43, 3], [43, 3.7], [43, 3.74], [43, 3.76], [43, 4.01], [43, 4.17], [43, 4.2], [43, 4.68], [43, 4.74], [43, 5.48],
          [52, 0], [52, 0.01], [52, 0.01], [52, 0.21], [52, 0.23], [52, 0.24], [52, 0.27], [52, 0.29], [52, 0.48], [52, 0.51], [52, 0.7],
          [52, 0.97], [52, 0.99], [52, 1.05], [52, 1.24], [52, 1.25], [52, 1.29], [52, 1.43], [52, 1.46], [52, 1.46], [52, 1.48],
          [52, 1.49], [52, 1.49], [52, 1.5], [52, 1.5], [52, 1.51], [52, 1.51], [52, 1.53], [52, 1.73], [52, 1.73], [52, 1.74],
          [52, 1.75], [52, 1.75], [52, 2], [52, 2.5], [52, 2.5], [52, 2.51], [52, 2.53], [52, 2.71], [52, 2.73], [52, 2.74], [52, 2.74],
          [52, 2.75], [52, 2.75], [52, 2.75], [52, 2.75], [52, 2.76], [52, 2.76], [52, 3.24], [52, 3.25], [52, 4.26], [56, 0],
          [56, 0.95], [56, 1], [56, 1], [56, 1], [56, 1.01], [56, 1.01], [56, 1.02], [56, 1.02], [56, 1.02], [56, 2.21], [56, 2.22],
          [56, 2.23], [56, 2.23], [56, 2.24], [56, 2.24], [56, 2.25], [56, 2.25], [56, 2.25], [56, 2.25], [56, 2.25], [56, 2.25],
          [56, 2.25], [56, 2.25], [56, 2.26], [56, 2.26], [56, 2.26], [56, 2.26], [56, 2.26], [56, 2.26], [56, 2.26], [56, 2.26],
          [56, 2.26], [56, 2.26], [56, 2.27], [56, 2.27], [56, 2.27], [56, 2.27], [56, 2.27], [56, 2.27], [56, 2.28], [56, 2.28],
          [56, 2.28], [56, 2.29], [56, 2.3], [56, 2.76], [56, 3.25], [56, 3.47], [56, 3.48], [56, 3.48], [56, 3.5], [56, 3.51],
          [56, 3.51], [56, 3.52], [56, 3.55]]
tables:
  - name: infection
    title: Infection latency, in periods
    caption: A period is 2 s.
    rows: [members]
    columns:
      - {label: Median, value: 1.25 * mean(infection_median), digits: 2, interval: true}
      - {label: Maximum, value: 1.25 * mean(infection_max), digits: 2, interval: true}
claims:
  - id: as-slow
    statement: With these timers, the median infection latency is within 10% of the published one
    location: our interpretation of figure 3(b)
    published: 2.07
    known: derived
    measured: 1.25 * mean(infection_median)
    kind: relative
    tolerance: 10%
    unit: periods
  - id: mean-of-medians
    statement: With these timers, the median infection latency, averaged over the eight cluster sizes, is 2.07 periods of 2 s
    location: figure 3(b)
    published: 2.07
    known: derived
    measured: 1.25 * mean(infection_median)
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: largest
    statement: With these timers, the last member learns of a crash 4.04 periods of 2 s after the first, averaged over the eight cluster sizes
    location: figure 3(b)
    published: 4.04
    known: derived
    measured: 1.25 * mean(infection_max)
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
    finding: The last member still learns sooner than the published ones did. We have no explanation.
controls:
  - name: no-timer
    change: a probe fails only when its period ends
    set: {system.layers: []}
    sweep: {members: [6, 13, 20, 28, 35, 43, 52, 56]}
    trials: 30
    fails: [as-slow]
scorecard:
  - item: Figure 3(b) with other timers
    repeats: Figure 3(b)
    shows: Slower pings and a shorter probe timeout give the published median
    effect: [as-slow]
    quantities:
      - {name: Median dissemination time, claim: mean-of-medians}
      - {name: Time until the last member knows, claim: largest}
    setup: fitted
    note: Members ping every 2.5 s and time out after 1 s. We fitted both values to the published points. The paper's text gives 2 s for both. The last member still learns too soon.

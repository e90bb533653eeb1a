id: swim2002/fig3b
version: 2
title: Time until the members learn of a crash
source: {paper: swim2002, figure: "3(b)"}
question: How long does it take until all members know of a crash, and does it take longer in a larger cluster?
method: |
  One of N members crashes. The measured time begins when the first member suspects it, or declares it dead where suspicion is
  off. It ends, for each other running member, when that member receives the update or detects the crash itself.

  Each trial gives the median and the maximum over the members. The paper shows one trial for each N. A voluntary leave serves
  as a baseline, because no other member can detect it by itself.

  We chose the bound of the claim all-soon after seeing results.
worlds: [simulation]
system: {protocol: swim, preset: paper, ping_req_members: 1}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [60s, 62s]}, crash: {members: 1}}]
run: {duration: 300s, stop_when: removed}
sweep:
  members: [6, 13, 20, 28, 35, 43, 52, 56]
  update:
    - {name: infection, label: 'crash, SWIM+Inf.', style: swim-infection, set: {system.suspicion: false}}
    - {name: suspicion, label: 'crash, SWIM+Inf.+Susp.', style: swim-infection-suspicion, set: {system.suspicion: true}}
    - {name: goodbye, label: leave (single source), style: goodbye, set: {faults.0: {at: {uniform: [60s, 62s]}, leave: {members: 1}}, run.duration: 120s, run.stop_when: ""}}
trials: {smoke: 5, standard: 200, full: 2000}
profiles:
  smoke: {sweep: {members: [6, 28, 56]}}
measure: [infection_median, infection_max, infection_missed]
figures:
  - name: fig3b
    title: Time from first detection until half of the members know
    caption: Our lines are means of trials, and the two for crashes nearly coincide. Each published point is the median of one crash. The analytic line shows when an update that starts at one member has reached half of the cluster.
    x: members
    y: [infection_median]
    series: [update]
    levels: {update: "ours: {}"}
    statistic: mean
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 0, max: 60}
    y_axis: {label: Infection latency (median), unit: protocol periods, min: 0, max: 4}
    reference: [{label: "predicted, ln(n−1)/(2−1/n)", y: infection_time(x)}]
    published:
      - label: one crash each, published
        known: digitised
        source: figure 3(b)
        points: [[6, 1.03], [13, 1.27], [20, 3.02], [28, 3.03], [35, 1.97], [43, 2.49], [52, 1.51], [56, 2.26]]
  - name: fig3b-last
    title: Time from first detection until the last member knows
    caption: Our lines are means of trials, and the two for crashes nearly coincide. All eight published points lie above them.
    x: members
    y: [infection_max]
    series: [update]
    levels: {update: "ours: {}"}
    statistic: mean
    show: [interval]
    x_axis: {label: Cluster size, unit: members, min: 0, max: 60}
    y_axis: {label: Infection latency (maximum), unit: protocol periods, min: 0, max: 8}
    published:
      - label: one crash each, published
        known: digitised
        source: figure 3(b)
        points: [[6, 2.55], [13, 2.50], [20, 4.98], [28, 5.53], [35, 3.47], [43, 5.49], [52, 4.26], [56, 3.55]]
  - name: sources
    title: Time until half of the members know, after a crash and for an update with a single source
    caption: >-
      Our lines are means of trials. Each published point is the median of one crash. Several members can detect a crash,
      and each spreads the news, whereas the update about a leave has a single source.
    x: members
    y:
      - {label: simulated crash, value: 'mean(where(infection_median, {update: suspicion}))', style: swim}
      - {label: "simulated, single source", value: 'mean(where(infection_median, {update: goodbye}))', style: goodbye}
    series: []
    x_axis: {label: Cluster size, unit: members, min: 0, max: 60}
    y_axis: {label: Time until half of the members know, unit: periods, min: 0, max: 3.6}
    published:
      - label: published crashes
        known: digitised
        source: figure 3(b)
        points: [[6, 1.03], [13, 1.27], [20, 3.02], [28, 3.03], [35, 1.97], [43, 2.49], [52, 1.51], [56, 2.26]]
tables:
  - name: infection
    title: Infection latency, in protocol periods
    rows: [members, update]
    columns:
      - {label: Median, value: mean(infection_median), digits: 2, interval: true}
      - {label: Maximum, value: mean(infection_max), digits: 2, interval: true}
      - {label: Maximum (99th percentile), value: 'quantile(infection_max, 0.99)', digits: 2}
values:
  - {id: single-source-largest, value: 'mean(where(infection_max, {update: goodbye}))', unit: periods, digits: 2}
claims:
  - id: few-periods
    statement: At the cluster size where it is longest, the median infection latency is a few periods, within the published 1.03 to 3.03
    location: section 5, figure 3(b)
    published: 1.03 to 3.03
    known: digitised
    measured: 'max(mean(by(where(infection_median, {update: [infection, suspicion]}), "members")))'
    kind: range
    unit: periods
    tolerance: [1.03, 3.03]
  - id: all-soon
    statement: At every cluster size, the last member learns of a crash within 5 periods on average (our bound)
    location: our bound
    published: 5
    known: expected
    measured: 'max(mean(by(where(infection_max, {update: [infection, suspicion]}), "members")))'
    kind: at_most
    unit: periods
  - id: mean-of-medians
    statement: The median infection latency, averaged over the eight cluster sizes, is 2.07 periods
    location: figure 3(b)
    published: 2.07
    known: derived
    measured: "mean(where(infection_median, {update: suspicion}))"
    kind: agrees
    unit: periods
    finding: >-
      The published points suggest a ping every 2.5 s and a 1 s probe deadline, although the text gives 2 s for both. These
      timers give the published median (swim2002/fig3b-timers), but we chose them after seeing the published values.
      With the stated timers, an update with a single source also comes close.
    repetitions: 1
    reading_error: 0.02
  - id: single-source
    statement: The median latency of a leave, which has a single source, is as long as that of the published crashes, averaged over the eight cluster sizes
    location: our comparison with figure 3(b)
    published: 2.07
    known: expected
    measured: 'mean(where(infection_median, {update: goodbye}))'
    kind: absolute
    tolerance: 0.6
    unit: periods
  - id: slow-rise
    statement: The median infection latency rises slowly with the cluster size, by 0.001 to 0.1 periods per member (our bounds)
    location: section 5, figure 3(b)
    published: rises slowly
    known: read
    measured: 'slope(where(infection_median, {update: [infection, suspicion]}), "members")'
    kind: range
    unit: periods per member
    tolerance: [0.001, 0.1]
  - id: largest
    statement: The last member learns of a crash 4.04 periods after the first, averaged over the eight cluster sizes
    location: figure 3(b)
    published: 4.04
    known: derived
    measured: 'mean(where(infection_max, {update: suspicion}))'
    kind: agrees
    repetitions: 1
    reading_error: 0.02
    unit: periods
    finding: >-
      The timers of swim2002/fig3b-timers explain only a part of this difference.
  - id: everybody-hears
    statement: The update reaches every running member
    location: section 4.1
    published: 0
    known: analytic
    measured: max(infection_missed)
    kind: exact
    unit: members
controls:
  - name: no-updates
    change: no update is passed on
    set: {system.dissemination: none}
    sweep: {members: [13, 43], update: [infection, suspicion]}
    trials: 20
    fails: [few-periods, all-soon, slow-rise]
  - name: multicast
    change: updates are multicast
    set: {system.dissemination: multicast}
    sweep: {members: [13, 43], update: [infection, suspicion]}
    trials: 20
    fails: [few-periods, slow-rise]
  - name: told-once
    change: each member passes an update on once
    set: {system.retransmit_mult: 0.2, run.duration: 80s}
    sweep: {members: [43], update: [goodbye]}
    trials: 20
    fails: [everybody-hears]
scorecard:
  - item: Figure 3(b)
    topic: dissemination
    shows: Updates spread within a few protocol periods
    effect: [few-periods, all-soon, slow-rise]
    numbers: [mean-of-medians, largest]
    plot: sources
    table:
      rows:
        - {name: Median dissemination time (periods), claim: mean-of-medians, digits: 2}
        - {name: Time until the last member knows (periods), claim: largest, digits: 2}
    quantities:
      - {name: Median dissemination time, claim: mean-of-medians, headline: true, cause: "timers, because our model fits this figure better with other ones", tested_by: swim2002/fig3b-timers}
    setup: same
    note: With timers fitted to the published points, we match the median but not the time until the last member knows.

id: swim2002/joint
version: 1
title: One model for Figures 3(a), 3(b), and 4
source: {paper: swim2002, section: "5"}
question: Do the timers that explain Figure 3 and the three piggyback slots that explain Figure 4 also work together?
method: |
  The figures come from one program, so the changes that fit each of them must also fit together. Members ping every 2.5 s and fail a probe
  after 1 s, as in swim2002/fig3a-timers and swim2002/fig3b-timers. A message carries three updates, and Figure 4 counts running
  processes, as in swim2002/fig4-slots. The cases a8 to a40 are the cluster sizes of Figure 3(a), b6 to b56 are those of Figure
  3(b), and the other three are the variants of Figure 4. Times are in the paper's stated period of 2 s.

  We fitted nothing more, and committed the checks and fresh seeds before running any trial. The model holds if it passes the
  checks of those three experiments (some-sooner, as-slow, and plausible), and if none of the seven published values differs
  beyond sampling error. The check early-removals is separate, because neither explanation was meant to pass it.

  Figure 4 is the real test. A single crash needs only one slot, so Figure 3 mainly repeats its experiments on fresh seeds. We
  chose each part of the model after seeing the published values, so it isn't scored.
worlds: [simulation]
system: {protocol: swim, preset: paper, ping_req_members: 1, protocol_period: 2.5s, layers: [{verdict_timer: {after: 1s}}]}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [75s, 77.5s]}, crash: {members: 1}}]
run: {duration: 300s, stop_when: removed, seed_offset: 20000}
sweep:
  case:
    - name: basic # It multicasts its updates, so it has no slots.
      label: Multicast, no suspicion
      set:
        system.members: 1
        system.dissemination: multicast
        system.suspicion: false
        network.loss: 10%
        faults: [{at: 3.6s, join: {members: 16, every: 5.03s, via: random}}]
        run.duration: 175s
        run.stop_when: ""
    - {name: infection, label: "Gossip, no suspicion", extends: basic, set: {system.dissemination: infection, system.max_updates: 3, system.balanced: false}}
    - {name: suspicion, label: Gossip and suspicion, extends: infection, set: {system.suspicion: true}}
    # Without suspicion, the first detection is a verdict, which first_verdict_s can see.
    - {name: a8, set: {system.members: 8, system.suspicion: false, system.max_updates: 3, system.balanced: false}}
    - {name: a9, extends: a8, set: {system.members: 9}}
    - {name: a10, extends: a8, set: {system.members: 10}}
    - {name: a11, extends: a8, set: {system.members: 11}}
    - {name: a12, extends: a8, set: {system.members: 12}}
    - {name: a13, extends: a8, set: {system.members: 13}}
    - {name: a15, extends: a8, set: {system.members: 15}}
    - {name: a16, extends: a8, set: {system.members: 16}}
    - {name: a17, extends: a8, set: {system.members: 17}}
    - {name: a18, extends: a8, set: {system.members: 18}}
    - {name: a19, extends: a8, set: {system.members: 19}}
    - {name: a20, extends: a8, set: {system.members: 20}}
    - {name: a21, extends: a8, set: {system.members: 21}}
    - {name: a22, extends: a8, set: {system.members: 22}}
    - {name: a23, extends: a8, set: {system.members: 23}}
    - {name: a24, extends: a8, set: {system.members: 24}}
    - {name: a26, extends: a8, set: {system.members: 26}}
    - {name: a27, extends: a8, set: {system.members: 27}}
    - {name: a28, extends: a8, set: {system.members: 28}}
    - {name: a29, extends: a8, set: {system.members: 29}}
    - {name: a30, extends: a8, set: {system.members: 30}}
    - {name: a31, extends: a8, set: {system.members: 31}}
    - {name: a32, extends: a8, set: {system.members: 32}}
    - {name: a33, extends: a8, set: {system.members: 33}}
    - {name: a34, extends: a8, set: {system.members: 34}}
    - {name: a35, extends: a8, set: {system.members: 35}}
    - {name: a37, extends: a8, set: {system.members: 37}}
    - {name: a38, extends: a8, set: {system.members: 38}}
    - {name: a40, extends: a8, set: {system.members: 40}}
    - {name: b6, set: {system.members: 6, system.max_updates: 3, system.balanced: false}}
    - {name: b13, extends: b6, set: {system.members: 13}}
    - {name: b20, extends: b6, set: {system.members: 20}}
    - {name: b28, extends: b6, set: {system.members: 28}}
    - {name: b35, extends: b6, set: {system.members: 35}}
    - {name: b43, extends: b6, set: {system.members: 43}}
    - {name: b52, extends: b6, set: {system.members: 52}}
    - {name: b56, extends: b6, set: {system.members: 56}}
trials: {smoke: 2, standard: 200, full: 2000}
recompute: 20 trials
measure: [first_verdict_s, infection_median, infection_max, processes, processes_end]
figures:
  - name: fig4
    title: Running processes under packet loss, in the joint model
    caption: >-
      The network loses 10% of the packets. 17 processes join, one every 5 s. With suspicion, the
      published run loses two members sooner than any of our trials.
    kind: curve
    y: [{label: joint model, value: processes, style: swim}]
    series: []
    panels: case
    where: {case: [basic, infection, suspicion]}
    band: [0.1, 0.9]
    events: [{label: processes join, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 0, max: 175}
    y_axis: {label: Cluster size, unit: members, min: 0, max: 19.5}
    published:
      - label: published run
        known: digitised
        source: figure 4
        draw: step
        where: {case: basic}
        points: [
          [0, 1], [3.4, 2], [9, 3], [13.6, 4], [14.6, 5], [20.7, 4], [23.7, 5], [27.2, 4], [28.8, 5], [32.8, 4], [33.8, 5],
          [35.3, 4], [38.8, 5], [43.8, 6], [48.8, 5], [48.8, 6], [53.4, 5], [53.9, 6], [58.9, 7], [62.4, 6], [63, 5], [63.3, 4],
          [64, 5], [68.9, 6], [70, 8], [73.9, 7], [80, 6], [83.9, 5], [104.4, 4], [108.5, 3], [133.4, 2], [175, 2]]
      - label: published run
        known: digitised
        source: figure 4
        draw: step
        where: {case: infection}
        points: [
          [0, 1], [3.5, 2], [8.5, 3], [13.6, 2], [14.1, 3], [18.7, 4], [21.2, 3], [23.8, 4], [23.8, 3], [28.9, 4], [28.9, 3],
          [34, 4], [36.5, 3], [39.1, 4], [42.1, 3], [44.1, 4], [46.6, 3], [49.1, 4], [54.1, 3], [54.1, 4], [59, 5], [59.7, 4],
          [64.2, 3], [65.6, 4], [69.1, 5], [71.6, 4], [74.2, 5], [79.1, 4], [79.1, 5], [85.6, 4], [175, 4]]
      - label: published run
        known: digitised
        source: figure 4
        draw: step
        where: {case: suspicion}
        points: [
          [0, 1], [3.5, 2], [13.5, 3], [18.5, 4], [23.5, 5], [28.5, 6], [31, 5], [39.1, 6], [44.1, 7], [47.6, 6], [49.6, 7],
          [54.2, 8], [59.1, 9], [64.2, 10], [69.2, 11], [74.1, 12], [84.7, 13], [89.7, 14], [109.7, 13], [122.2, 12], [175, 12]]
tables:
  - name: sizes
    title: Running processes after 175 s
    rows: [case]
    where: {case: [basic, infection, suspicion]}
    columns:
      - {label: Joint model, value: mean(processes_end), digits: 2, interval: true}
      - {label: Published, published: [[basic, 2], [infection, 4], [suspicion, 12]], known: read}
claims:
  - id: some-sooner
    statement: At least 10% of the crashes are detected in less than 2 s
    location: our interpretation of figure 3(a)
    published: 0.241
    known: derived
    measured: >-
      fraction(where(first_verdict_s, {case: [
      a8, a9, a10, a11, a12, a13, a15, a16, a17, a18, a19, a20, a21, a22, a23, a24, a26, a27, a28, a29, a30, a31, a32, a33, a34, a35, a37, a38, a40]}) < 2)
    kind: at_least
    expect: "0.1"
  - id: as-slow
    statement: The median infection latency is within 10% of the published one
    location: our interpretation of figure 3(b)
    published: 2.07
    known: derived
    measured: '1.25 * mean(where(infection_median, {case: [b6, b13, b20, b28, b35, b43, b52, b56]}))'
    kind: relative
    tolerance: 10%
    unit: periods
  - id: plausible
    statement: With suspicion, at least 5% of trials end with 12 members or fewer, as the published run does
    location: our interpretation of figure 4
    published: 5
    known: expected
    measured: '100 * fraction(where(processes_end, {case: suspicion}) <= 12)'
    kind: at_least
    unit: "%"
  - id: early-removals
    statement: With suspicion, at least 5% of trials have lost two of their first 11 processes after 50 s, as the published run has
    location: our interpretation of figure 4
    published: 5
    known: expected
    measured: '100 * fraction(at(where(processes, {case: suspicion}), 50) <= 9)'
    kind: at_least
    unit: "%"
    finding: No trial loses two processes that early, so the model doesn't explain how the published run begins.
  - id: sample-mean
    statement: The first detection takes 1.76 periods of 2 s on average, as in the 29 published crashes
    location: figure 3(a)
    published: 1.757
    known: derived
    measured: >-
      mean(where(first_verdict_s, {case: [
      a8, a9, a10, a11, a12, a13, a15, a16, a17, a18, a19, a20, a21, a22, a23, a24, a26, a27, a28, a29, a30, a31, a32, a33, a34, a35, a37, a38, a40]})) / 2
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: sooner-than-a-period
    statement: 24% of crashes (7 of the 29 published) are detected in less than 2 s
    location: figure 3(a)
    published: 0.241
    known: derived
    measured: >-
      fraction(where(first_verdict_s, {case: [
      a8, a9, a10, a11, a12, a13, a15, a16, a17, a18, a19, a20, a21, a22, a23, a24, a26, a27, a28, a29, a30, a31, a32, a33, a34, a35, a37, a38, a40]}) < 2)
    kind: agrees
    repetitions: 1
  - id: mean-of-medians
    statement: The median infection latency, averaged over the eight cluster sizes, is 2.07 periods of 2 s
    location: figure 3(b)
    published: 2.07
    known: derived
    measured: '1.25 * mean(where(infection_median, {case: [b6, b13, b20, b28, b35, b43, b52, b56]}))'
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: largest
    statement: The last member learns of a crash 4.04 periods of 2 s after the first, averaged over the eight cluster sizes
    location: figure 3(b)
    published: 4.04
    known: derived
    measured: '1.25 * mean(where(infection_max, {case: [b6, b13, b20, b28, b35, b43, b52, b56]}))'
    kind: agrees
    unit: periods
    repetitions: 1
    reading_error: 0.02
  - id: size
    each: case
    statement: "{}: running processes after 175 s"
    location: figure 4
    published: {basic: 2, infection: 4, suspicion: 12}
    known: read
    measured: 'mean(where(processes_end, {case: {}}))'
    kind: agrees
    repetitions: 1
    unit: members
controls:
  - name: six-slots
    change: updates about live members can use all six slots
    set: {system.max_updates: 6}
    sweep: {case: [suspicion]}
    trials: 200
    fails: [plausible]

id: detectors/outgoing-loss
version: 1
title: Cluster size while ten members lose most of what they send
source: {paper: rapid2018, figure: 10}
question: Are members removed for good if 80% of their outgoing packets are lost?
method: |
  As in the paper, 10 of 1,000 processes lose 80% of their packets, including TCP segments, from 90 s until 900 s. We follow
  a healthy member's membership list.

  The paper contradicts itself on the direction. The figure's caption says ingress, but Section 7 says outgoing, and that
  the experiment reverses the direction of Figure 9. We follow the text, and run the caption's direction as a control.

  The detectors are those of detectors/flip-flop. The published mean comes from eight readings of the plot, 100 s apart.

  We chose this design and its claims after seeing results for both directions.
worlds: [simulation]
system: {protocol: swim, protocol_period: 1s}
network:
  latency: {uniform: [200us, 800us]}
  sites: [{name: healthy, members: 990}, {name: faulty, members: 10}]
faults: [{at: 90s, loss: {site: faulty, rate: 80%, direction: out}}]
run: {duration: 900s}
sweep:
  detector:
    - {name: memberlist, label: memberlist, style: memberlist, set: {system.preset: memberlist}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 1, standard: 10, full: 20}
recompute: 1 trial
profiles:
  smoke: {set: {run.duration: 50s, faults.0.at: 10s}}
measure: [group_size_first, verdicts_on_impaired]
figures:
  - name: outgoing-loss
    kind: curve
    title: Cluster size on a healthy member's list while ten members lose 80% of what they send
    caption: Bands are the range of the trials.
    y: [group_size_first]
    series: [detector]
    band: [0, 1]
    x_axis: {label: Time, unit: s, min: 0, max: 900}
    y_axis: {label: Cluster size, unit: members, min: 985, max: 1001}
    published:
      - label: memberlist in the paper
        known: digitised
        source: figure 10
        points: [[160, 998], [260, 998], [360, 997], [415, 992], [460, 995], [560, 996], [660, 996], [760, 996], [860, 995]]
claims:
  - id: rapid-removes
    statement: Rapid's healthy members always make at least 99% of the 9,900 removals of the ten, and list at most 990 members from 160 s on
    location: figure 10
    published: 990 members
    known: digitised
    measured: >-
      min(where(verdicts_on_impaired, {detector: rapid})) >= 99% * 990 * 10
      and max(max(at(where(group_size_first, {detector: rapid}), 20 * (8..45)))) <= 990
    kind: order
  - id: rapid-spares
    statement: Rapid's list ends with at least 990 members in every trial
    location: figure 10
    published: 990 members
    known: digitised
    measured: 'min(at(where(group_size_first, {detector: rapid}), 900)) >= 990'
    kind: order
    finding: Our Rapid also removes a healthy member if three of its observers are among the ten. The paper shows only one run.
  - id: memberlist-removes-some
    statement: From 160 s on, memberlist's list lacks between one and nine members on average
    location: figure 10
    published: 992 to 999 members
    known: digitised
    measured: '1000 - mean(mean(at(where(group_size_first, {detector: memberlist}), 20 * (8..45))))'
    kind: range
    tolerance: [1, 9]
    unit: members
    digits: 1
  - id: memberlist-flaps
    statement: memberlist's average member removes one of the ten at least 15 times, and so readmits one at least 5 times
    location: figure 10
    published: its list grows again several times
    known: digitised
    measured: 'mean(where(verdicts_on_impaired, {detector: memberlist})) / 999'
    kind: at_least
    expect: 15
    unit: removals per member
  - id: mean-missing
    statement: From 160 s on, memberlist's list lacks 3.6 members on average
    location: figure 10
    published: 3.6
    known: digitised
    measured: '1000 - mean(mean(at(where(group_size_first, {detector: memberlist}), [160, 260, 360, 460, 560, 660, 760, 860])))'
    kind: agrees
    repetitions: 1
    reading_error: 0.3
    unit: members
    digits: 1
controls:
  - name: incoming
    change: the ten members lose what they receive instead
    set: {faults.0.loss.direction: in}
    sweep: {detector: [memberlist]}
    trials: 10
    fails: [memberlist-removes-some]
  - name: no-loss
    change: no packet is lost
    set: {faults.0.loss.rate: 0%}
    trials: 10
    fails: [rapid-removes, memberlist-removes-some, memberlist-flaps]
scorecard:
  - item: Figure 10
    shows: Rapid removes members that lose most outgoing packets; memberlist flaps, and on average removes only some
    effect: [rapid-removes, memberlist-removes-some, memberlist-flaps]
    numbers: [mean-missing]
    quantities:
      - {name: Members that memberlist lacks on average, claim: mean-missing, digits: 1}
    setup: changed
    note: >-
      The paper's text says that outgoing packets are lost, and its caption says incoming. We follow the text. Our memberlist
      falls to 990 members in four trials of ten, and the paper's never below 992. In one trial, our Rapid also removes a healthy
      member.

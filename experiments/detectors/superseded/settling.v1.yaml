id: detectors/settling
version: 1
title: Cluster size while ten of 1,000 members hardly receive anything
source: {paper: rapid2018, figure: 9 and 10}
question: Does membership stabilize when a few members can send but receive almost nothing?
method: |
  As in the paper, 10 of 1,000 processes either receive nothing for 20 s out of every 40, or lose 80% of incoming packets. The
  fault starts at 10 s. At 80% loss, TCP rarely connects within a 1 s probe, so we block connections to those ten. The figures
  show a healthy member's membership list.

  memberlist uses its LAN defaults with Lifeguard. Rapid uses its paper's settings: ten observers probe each member once per
  second, and raise an alert when four of ten probes are lost.

  Packet loss drops only UDP packets, as in this version's results. A definition that extends this one inherits that, unless it sets
  network.loss_harms_streams to true.
worlds: [simulation]
system: {protocol: swim, members: 1000, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}, loss_harms_streams: false}
faults:
  - {at: 10s, rule: {to: {ids: [50, 150, 250, 350, 450, 550, 650, 750, 850, 950]}, block: everything, for: 20s}}
  - {at: 50s, rule: {to: {ids: [50, 150, 250, 350, 450, 550, 650, 750, 850, 950]}, block: everything, for: 20s}}
run: {duration: 90s}
sweep:
  situation:
    - {name: deaf, label: ten receive nothing for 20 s of 40}
    - name: loss
      label: ten lose 80 % of what they receive
      set:
        faults.0: {at: 10s, rule: {to: {ids: [50, 150, 250, 350, 450, 550, 650, 750, 850, 950]}, lose: 80%}}
        faults.1: {at: 10s, rule: {to: {ids: [50, 150, 250, 350, 450, 550, 650, 750, 850, 950]}, block: connections}}
  detector:
    - {name: memberlist, label: memberlist, style: memberlist, set: {system.preset: lan}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 1, standard: 4, full: 20}
measure: [group_size_first, group_size_first_end, flaps]
figures:
  - name: settling
    kind: curve
    title: Cluster size on a healthy member's list
    caption: Bands are the range of the trials.
    y: [group_size_first]
    series: [detector]
    facet: situation
    band: [0, 1]
    x_axis: {label: Time, unit: s, min: 0, max: 90}
    y_axis: {label: Cluster size, unit: members, min: 985, max: 1001}
tables:
  - name: settling
    title: Ten of 1,000 members hardly receive anything
    rows: [situation, detector]
    columns:
      - {label: Cluster size after 90 s, value: mean(group_size_first_end), unit: members, digits: 1}
      - {label: Declared dead and readmitted, value: mean(flaps), unit: events, digits: 1}
claims:
  - id: deaf
    statement: Rapid removes members that receive nothing half of the time, whereas memberlist repeatedly readmits them
    location: figure 9
    published: 990 members from then on; 993 to 1,000
    known: digitised
    measured: >-
      max(where(group_size_first_end, {situation: deaf, detector: rapid})) == 990
      and sum(where(flaps, {situation: deaf, detector: rapid})) == 0
      and min(where(flaps, {situation: deaf, detector: memberlist})) > 0
    kind: order
  - id: loss
    statement: Rapid removes members that lose 80% of their packets, and memberlist keeps some of them
    location: figure 10
    published: 990 members; 992 to 998
    known: digitised
    measured: >-
      max(where(group_size_first_end, {situation: loss, detector: rapid})) == 990
      and min(where(group_size_first_end, {situation: loss, detector: memberlist})) > 990
    kind: order
controls:
  - name: no-fault
    change: the faults are over at once
    set: {faults.0.rule.for: 1ms, faults.1.rule.for: 1ms, run.duration: 51s}
    trials: 2 # One trial decides no claim. We added the second after seeing that the checks fail in the first.
    fails: [deaf, loss]
scorecard:
  - item: Figure 9
    shows: Rapid removes members that intermittently receive nothing; memberlist flaps
    effect: [deaf]
    setup: changed
    note: We run 90 s of the published 900.
  - item: Figure 10
    shows: Rapid removes members that lose most packets; memberlist does not
    effect: [loss]
    plot: settling-loss
    setup: changed
    note: memberlist keeps all ten in our simulation, and only some in the paper.

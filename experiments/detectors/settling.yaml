id: detectors/settling
version: 2
title: Cluster size while some members hardly receive anything
source: {paper: rapid2018, section: "7"}
question: Does membership stabilize when a few members can send but receive almost nothing?
method: |
  This experiment doesn't replicate the paper's figures. For Figure 9, use detectors/flip-flop, which runs long enough to
  compare. For Figure 10, use detectors/outgoing-loss. That figure's caption says that incoming packets are lost, as they are
  here, but the paper's text says outgoing, and only outgoing loss makes our memberlist remove members as the paper's does.

  Ten of 1,000 processes either receive nothing for 20 s out of every 40, or lose 80% of incoming packets. The
  fault starts at 10 s. At 80% loss, TCP rarely connects within a 1 s probe, so we block connections to those ten. The figures
  show a healthy member's membership list.

  The series "memberlist" uses the `lan` preset, which has memberlist's timers and Lifeguard, but not its bugs. Rapid has ten
  observers per member, which raise an alert when four of ten probes are lost, as in its paper. They probe once per second, as
  in its authors' code.

  We raised the trials from 4 (2 in the control) to 10 after seeing the results, because fewer tied trials decide no claim.
worlds: [simulation]
system: {protocol: swim, members: 1000, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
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
trials: {smoke: 1, standard: 10, full: 20}
recompute: 2 trials
measure: [group_size_first, group_size_first_end, flaps]
figures:
  - name: settling
    kind: curve
    title: Cluster size on a healthy member's list
    caption: Bands are the range of the trials. For Figures 9 and 10 of the Rapid paper, cite detectors/flip-flop and detectors/outgoing-loss instead.
    y: [group_size_first]
    series: [detector]
    facet: situation
    band: [0, 1]
    x_axis: {label: Time, unit: s, min: 0, max: 90}
    y_axis: {label: Cluster size, unit: members, min: 985, max: 1001}
tables:
  - name: settling
    title: Some members hardly receive anything
    caption: This affects ten of 1,000 members. For Figures 9 and 10 of the Rapid paper, cite detectors/flip-flop and detectors/outgoing-loss instead.
    rows: [situation, detector]
    columns:
      - {label: Cluster size after 90 s, value: mean(group_size_first_end), unit: members, digits: 1}
      - {label: Declared dead and readmitted, value: mean(flaps), unit: events, digits: 1}
claims:
  - id: deaf
    statement: Rapid removes members that receive nothing half of the time, whereas the lan preset has at least one flap
    location: our question
    published: 990 members; a flap
    known: expected
    measured: >-
      max(where(group_size_first_end, {situation: deaf, detector: rapid})) == 990
      and sum(where(flaps, {situation: deaf, detector: rapid})) == 0
      and min(where(flaps, {situation: deaf, detector: memberlist})) > 0
    kind: order
  - id: loss
    statement: Rapid removes members that lose 80% of incoming packets, and the lan preset keeps some or all of them
    location: our question
    published: 990 members; more than 990
    known: expected
    measured: >-
      max(where(group_size_first_end, {situation: loss, detector: rapid})) == 990
      and min(where(group_size_first_end, {situation: loss, detector: memberlist})) > 990
    kind: order
controls:
  - name: no-fault
    change: the faults are over at once
    set: {faults.0.rule.for: 1ms, faults.1.rule.for: 1ms, run.duration: 51s}
    trials: 10
    fails: [deaf, loss]

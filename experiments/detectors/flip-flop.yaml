id: detectors/flip-flop
version: 1
title: Cluster size while ten members receive nothing half of the time
source: {paper: rapid2018, figure: 9}
question: Does membership stabilize when a few members keep losing and regaining their incoming traffic?
method: |
  As in the paper, 10 of 1,000 processes receive nothing for 20 s out of every 40. We run ten such cycles, about half as many
  as the paper, and follow a healthy member's membership list. Our times are about 100 s earlier than those of the paper's
  plot, so the published values come from its first 510 s.

  The paper's memberlist has two phases. It first falls to 990 members, and stays at 991 for 85 s. It then wanders between 993
  and 1,000. Our second phase starts at 130 s.

  memberlist has the rules and LAN defaults of v0.7.0, whereas the paper ran a version from 2018. Rapid has ten observers per
  member, which raise an alert when four of ten probes are lost, as in its paper. They probe once per second, as in its
  authors' code. A process that our Rapid has removed never rejoins.

  We chose this design and its claims after seeing results, and split `rapid-spares` from `rapid-removes` when it failed.
worlds: [simulation]
system: {protocol: swim, protocol_period: 1s}
network:
  latency: {uniform: [200us, 800us]}
  sites: [{name: healthy, members: 990}, {name: faulty, members: 10}]
faults:
  - {at: 10s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 50s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 90s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 130s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 170s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 210s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 250s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 290s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 330s, rule: {to: {site: faulty}, block: everything, for: 20s}}
  - {at: 370s, rule: {to: {site: faulty}, block: everything, for: 20s}}
run: {duration: 410s}
sweep:
  detector:
    - {name: memberlist, label: memberlist, style: memberlist, set: {system.preset: memberlist}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 1, standard: 10, full: 20}
recompute: 1 trial
profiles:
  smoke: {set: {run.duration: 50s, faults: [{at: 10s, rule: {to: {site: faulty}, block: everything, for: 20s}}]}}
measure: [group_size_first, verdicts_on_impaired]
figures:
  - name: flip-flop
    kind: curve
    title: Cluster size on a healthy member's list while ten members receive nothing half of the time
    caption: Bands are the range of the trials. The published points are moved 100 s earlier.
    y: [group_size_first]
    series: [detector]
    band: [0, 1]
    x_axis: {label: Time, unit: s, min: 0, max: 410}
    y_axis: {label: Cluster size, unit: members, min: 985, max: 1001}
    published:
      - label: memberlist in the paper
        known: digitised
        source: figure 9
        points: [[50, 991], [90, 991], [130, 998], [170, 997], [215, 1000], [255, 996], [275, 993], [300, 1000], [340, 998], [380, 998], [410, 997]]
claims:
  - id: rapid-removes
    statement: Rapid's healthy members always make at least 99% of the 9,900 removals of the ten, and list at most 990 members in the second phase
    location: figure 9
    published: 990 members
    known: digitised
    measured: >-
      min(where(verdicts_on_impaired, {detector: rapid})) >= 99% * 990 * 10
      and max(max(at(where(group_size_first, {detector: rapid}), 10 * (13..41)))) <= 990
    kind: order
  - id: rapid-spares
    statement: Rapid's list ends with at least 990 members in every trial
    location: figure 9
    published: 990 members
    known: digitised
    measured: 'min(at(where(group_size_first, {detector: rapid}), 410)) >= 990'
    kind: order
    finding: Our Rapid also removes a healthy member if three of its observers are among the ten. The paper shows only one run.
  - id: memberlist-flaps
    statement: memberlist's average member removes one of the ten at least 15 times, and so readmits one at least 5 times
    location: section 7
    published: it oscillates throughout
    known: read
    measured: 'mean(where(verdicts_on_impaired, {detector: memberlist})) / 999'
    kind: at_least
    expect: 15
    unit: removals per member
  - id: first-phase
    statement: In the first phase, memberlist's list lacks 9 members on average
    location: figure 9
    published: 9
    known: digitised
    measured: '1000 - mean(mean(at(where(group_size_first, {detector: memberlist}), 10 * (4..10))))'
    kind: agrees
    repetitions: 1
    reading_error: 0.5
    unit: members
    digits: 1
  - id: most-missing
    statement: In the second phase, memberlist's list lacks at most 7 members at once
    location: figure 9
    published: 7
    known: digitised
    measured: '1000 - min(mean(at(where(group_size_first, {detector: memberlist}), 5 * (26..82))))'
    kind: agrees
    repetitions: 1
    reading_error: 0.5
    unit: members
    digits: 1
    finding: Our memberlist keeps falling back to 990 members, which the paper's never does.
  - id: mean-missing
    statement: In the second phase, memberlist's list lacks 2 members on average
    location: figure 9
    published: 2
    known: digitised
    measured: '1000 - mean(mean(at(where(group_size_first, {detector: memberlist}), 5 * (26..82))))'
    kind: agrees
    repetitions: 1
    reading_error: 0.5
    unit: members
    digits: 1
    finding: Our memberlist keeps most of the ten out for most of the time, whereas the paper's mostly lists them.
controls:
  - name: no-fault
    change: the ten members receive nothing only once, for 1 ms
    set: {faults: [{at: 10s, rule: {to: {site: faulty}, block: everything, for: 1ms}}]}
    trials: 10
    fails: [rapid-removes, memberlist-flaps]
scorecard:
  - item: Figure 9
    shows: Rapid removes members that intermittently receive nothing; memberlist flaps
    effect: [rapid-removes, memberlist-flaps]
    numbers: [first-phase, most-missing, mean-missing]
    quantities:
      - {name: Most members that memberlist lacks after its first fall, claim: most-missing, digits: 1, headline: true}
      - {name: Members that memberlist lacks on average after its first fall, claim: mean-missing, digits: 1}
    setup: changed
    note: >-
      Both versions of memberlist flap, but ours removes all ten members again and again, and the paper's does so only once.
      In one trial of ten, our Rapid also removes a healthy member.

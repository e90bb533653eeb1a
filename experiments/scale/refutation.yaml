id: scale/refutation
version: 1
title: Time to refute a suspicion in large clusters
source: {paper: swim2002, section: "4.2"}
question: Does a suspicion that lasts for log n periods still leave time to refute it?
method: |
  Ten members pause for 5 s (2.5 protocol periods), are suspected, and refute the suspicion when they resume. We count a
  wrong declaration whenever a healthy member marks one of them dead, whether by its own timeout or through gossip. The trial ends
  after the longest suspicion timeout.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 1000, stop_when_excluded: false}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 2s, pause: {members: 10, for: 5s}}]
run: {duration: 80s}
sweep:
  members: [1000, 5000]
  suspicion_mult: [1, 2, 3]
trials: {smoke: 1, standard: 2, full: 2}
profiles:
  smoke: {sweep: {members: [1000], suspicion_mult: [3]}}
  full: {set: {run.duration: 120s}, sweep: {members: [1000, 10000, 100000, 1000000], suspicion_mult: [1, 2, 3]}}
measure: [wrong_verdicts, refutations]
figures:
  - name: refutation
    title: Members that declare a paused member dead
    x: members
    y: wrong_verdicts
    series: [suspicion_mult]
    levels: {suspicion_mult: "{} ln n periods"}
    x_axis: {label: Cluster size, unit: members, scale: log}
    y_axis: {label: Wrong declarations, unit: per trial, min: 0}
tables:
  - name: refutation
    title: Members that pause briefly
    caption: Ten members pause for 5 s.
    rows: [members, suspicion_mult]
    columns:
      - {label: Wrong declarations, value: mean(wrong_verdicts), digits: 0}
      - {label: Refutations, value: mean(refutations), digits: 0}
values:
  - {id: wrong, value: 'mean(by(where(wrong_verdicts, {members: 1000}), "suspicion_mult"))', unit: verdicts}
claims:
  - id: in-time
    statement: With the paper's timeout of 3 ln n periods, nobody declares a paused member dead, however large the cluster
    location: section 4.2
    known: expected
    expect: '0'
    measured: 'max(where(wrong_verdicts, {suspicion_mult: 3}))'
    kind: at_most
    unit: verdicts

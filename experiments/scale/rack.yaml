id: scale/rack
version: 1
title: Mass crashes in large clusters
source: {paper: currey2019}
question: How much time and traffic does it take to remove many members that crash at once?
method: |
  Some members of a cluster crash at the same moment. Load is what the others send in a protocol period, from the crash until
  all know of it.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 1000}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 4s, crash: {members: 10}}]
run: {warmup: 4s, duration: 400s, stop_when: removed}
sweep:
  faults.0.crash.members: [1, 10, 100]
trials: {smoke: 1, standard: 5, full: 5}
profiles:
  smoke: {sweep: {faults.0.crash.members: [10]}}
  full: {set: {system.members: 10000, run.duration: 4000s}, sweep: {faults.0.crash.members: [1, 10, 100, 1000]}}
measure: [removal, wrong_verdicts, sent_mean, infection_missed]
figures:
  - name: rack
    title: Time until nobody lists a crashed member
    x: members
    y: removal
    show: [interval]
    x_axis: {label: Members that die at once, scale: log}
    y_axis: {label: Removal, unit: protocol periods, min: 0}
tables:
  - name: rack
    title: Mass crashes in large clusters
    rows: [members]
    columns:
      - {label: "Last member knows, mean", value: mean(removal), unit: periods, digits: 1, interval: true}
      - {label: "Last member knows, max", value: max(removal), unit: periods, digits: 1}
      - {label: Sent by a member per period, value: mean(sent_mean), unit: messages, digits: 2}
      - {label: Wrong declarations, value: sum(wrong_verdicts), digits: 0}
values:
  - {id: removal, value: 'mean(by(removal, "members"))', unit: periods}
  - {id: sent, value: 'mean(by(sent_mean, "members"))', unit: messages}
claims:
  - id: everybody
    statement: The update about a crash reaches every member
    location: our question
    known: expected
    expect: '0'
    measured: max(infection_missed)
    kind: at_most
    unit: members
  - id: no-wrong-verdict
    statement: A mass crash causes no running member to be declared dead
    location: our question
    known: expected
    expect: '0'
    measured: max(wrong_verdicts)
    kind: at_most
    unit: verdicts

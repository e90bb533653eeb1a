version: 1
title: One short pause in a small cluster
source: {paper: hashicorp-memberlist, section: "util.go, retransmitLimit"}
question: Can a pause that is shorter than the suspicion timeout get a member declared dead, and do more retransmissions prevent that?
method: |
  One member pauses once, for 3 s, which is less than the shortest suspicion timeout of 4 s. If it is suspected, it refutes
  the suspicion as soon as it resumes. Below ten members, each member sends that refutation only four times, so one peer can
  miss it, and then marks the member dead when its own timeout expires. We count the trials in which any peer does so, in the
  simulator and in unmodified memberlist.

  We chose the pause, the cluster sizes, and the claims after seeing results on other seeds. Our advice also covers five
  members, which we added after seeing these trials.
worlds: [simulation, memberlist]
system: {protocol: swim, preset: memberlist}
network: {latency: {uniform: [200us, 800us]}}
faults:
  - {at: {uniform: [10s, 11s]}, pause: {members: 1, for: 3s}}
run: {duration: 60s, seed_offset: 18000}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
  members: [5, 6, 7, 8, 9, 10]
  retransmit_mult: [4, 6]
trials: {smoke: 2, standard: 400, full: 400}
measure: [wrong_verdicts]
tables:
  - name: short-pause
    title: Trials in which a peer declares the paused member dead
    caption: One member pauses once, for 3 s.
    rows: [world, members]
    columns:
      - {label: Default multiplier of 4, value: '100 * fraction(where(wrong_verdicts, {retransmit_mult: 4}) > 0)', unit: "%", digits: 1, interval: true}
      - {label: Multiplier of 6, value: '100 * fraction(where(wrong_verdicts, {retransmit_mult: 6}) > 0)', unit: "%", digits: 1, interval: true}
values: # lists in the order of the cluster sizes
  - {id: default, value: '100 * fraction(by(where(wrong_verdicts, {world: memberlist, retransmit_mult: 4}), "members") > 0)', unit: "% of trials"}
  - {id: raised, value: '100 * fraction(by(where(wrong_verdicts, {world: memberlist, retransmit_mult: 6}), "members") > 0)', unit: "% of trials"}
claims:
  - id: declared-dead
    each: world
    statement: "With 6 to 9 members and the defaults, the pause gets the member declared dead in at least 1% of trials ({})"
    location: our question
    known: expected
    published: {simulation: 1, memberlist: 1}
    measured: '100 * fraction(where(wrong_verdicts, {world: {}, members: [6, 7, 8, 9], retransmit_mult: 4}) > 0)'
    kind: at_least
    unit: "% of trials"
  - id: remedy
    each: world
    statement: "With 6 to 9 members, a retransmit multiplier of 6 leaves at most half of those trials ({})"
    location: our question
    known: expected
    published: {simulation: 50, memberlist: 50}
    measured: >-
      100 * fraction(where(wrong_verdicts, {world: {}, members: [6, 7, 8, 9], retransmit_mult: 6}) > 0)
      / fraction(where(wrong_verdicts, {world: {}, members: [6, 7, 8, 9], retransmit_mult: 4}) > 0)
    kind: at_most
    unit: "% of the defaults"
controls:
  - name: as-ten
    change: members send each update eight times, as in a cluster of ten
    set: {system.retransmit_mult: 8}
    sweep: {members: [6, 7, 8, 9], retransmit_mult: [4]}
    trials: 200
    fails: [declared-dead-simulation, declared-dead-memberlist]

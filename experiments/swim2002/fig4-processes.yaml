id: swim2002/fig4-processes
version: 1
title: Running processes under packet loss
source: {paper: swim2002, figure: 4}
question: Does Figure 4 count running processes, and not the members on their lists?
method: |
  This repeats swim2002/fig4 with two more interpretations of the paper. Both define cluster size as the number of running
  processes. In the second, a process also exits if its join request or the reply is lost. The figure rules out the second,
  because its curves rise at 47 of the 48 joins.

  We chose both after seeing results, so neither is scored. swim2002/fig4-readings defines when a trial is near the published
  size.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 1, ping_req_members: 1}
network: {latency: {uniform: [200us, 800us]}, loss: 10%}
faults: [{at: 3.6s, join: {members: 16, every: 5.03s, via: random}}]
run: {duration: 175s}
sweep:
  reading:
    - {name: processes, label: running processes are counted}
    - {name: once, label: "the same, and a lost join is not repeated (refuted)", set: {faults.0.join.give_up_after: 1s}}
  variant:
    - {name: basic, label: "SWIM:Basic", style: swim-basic, set: {system.dissemination: multicast, system.suspicion: false}}
    - {name: infection, label: SWIM+Inf., style: swim-infection, set: {system.suspicion: false}}
    - {name: suspicion, label: SWIM+Inf.+Susp., style: swim-infection-suspicion, set: {system.suspicion: true}}
trials: {smoke: 2, standard: 400, full: 1000}
measure: [processes_end, group_size_end]
tables:
  - name: readings
    title: Running processes after 175 s, and the fraction of trials near the published size
    caption: >-
      Counting processes alone explains the two sizes without suspicion, but not the size with suspicion, because every simulated
      process then keeps running.
    rows: [reading]
    columns:
      - {label: With suspicion (12), value: 'mean(where(processes_end, {variant: suspicion}))', digits: 1}
      - {label: near 12, value: '100 * fraction((where(processes_end, {variant: suspicion}) - 12) ** 2 <= 4)', unit: "%", digits: 0}
      - {label: Infection (4), value: 'mean(where(processes_end, {variant: infection}))', digits: 1}
      - {label: near 4, value: '100 * fraction((where(processes_end, {variant: infection}) - 4) ** 2 <= 1)', unit: "%", digits: 0}
      - {label: Basic (2), value: 'mean(where(processes_end, {variant: basic}))', digits: 1}
      - {label: near 2, value: '100 * fraction((where(processes_end, {variant: basic}) - 2.25) ** 2 <= 0.5625)', unit: "%", digits: 0}
values:
  - {id: counted, value: 'mean(by(where(processes_end, {reading: processes}), "variant"))', digits: 1}
  - {id: once, value: 'mean(by(where(processes_end, {reading: once}), "variant"))', digits: 1}
  - {id: list, value: 'mean(where(group_size_end, {reading: once, variant: infection}))', digits: 1}
  - id: all-near
    value: >-
      100 * fraction((where(processes_end, {reading: once, variant: suspicion}) - 12) ** 2 <= 4)
      * fraction((where(processes_end, {reading: once, variant: infection}) - 4) ** 2 <= 1)
      * fraction((where(processes_end, {reading: once, variant: basic}) - 2.25) ** 2 <= 0.5625)
    unit: "%"
    digits: 0

id: swim2002/fig4-readings
version: 1
title: Other interpretations of the protocol under packet loss
source: {paper: swim2002, figure: 4}
question: Does another interpretation of the paper give the published cluster sizes of 12, 4 and 2?
method: |
  The experiment repeats swim2002/fig4 and changes one thing at a time that the paper leaves open, or that its program may have
  done differently. We chose these interpretations after seeing that the protocol as described gives other sizes. Packets are
  always lost independently, as the paper says.

  The paper shows one run of each variant. A trial counts as near if its size is 10 to 14 with suspicion, 3 to 5 with infection
  alone, and 1.5 to 3 with multicast. The size is the mean length of the running processes' lists.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 1, ping_req_members: 1}
network: {latency: {uniform: [200us, 800us]}, loss: 10%}
faults: [{at: 3.6s, join: {members: 16, every: 5.03s, via: random}}]
run: {duration: 175s}
sweep:
  reading:
    - {name: described, label: as described}
    - {name: goes_on, label: excluded processes go on, set: {system.stop_when_excluded: false}}
    - {name: via_first, label: all join through the first, set: {faults.0.join.via: first}}
    - {name: random, label: random ping targets, set: {system.selection: random}}
    - {name: self_only, label: only the suspect clears itself, set: {system.pinger_clears: false}}
    - {name: half, label: half the timeout and repeats (log to base 10), set: {system.suspicion_mult: 1.5, system.retransmit_mult: 1.5}}
    - {name: third, label: a third of the timeout and repeats, set: {system.suspicion_mult: 1, system.retransmit_mult: 1}}
    - {name: one_update, label: one update a message, set: {system.max_updates: 1}}
    - {name: round_trip, label: 10 % loss a round trip, set: {network.loss: 5.13%}}
    - {name: helpers, label: three helpers, set: {system.ping_req_members: 3}}
  variant:
    - {name: basic, label: "SWIM:Basic", style: swim-basic, set: {system.dissemination: multicast, system.suspicion: false}}
    - {name: infection, label: SWIM+Inf., style: swim-infection, set: {system.suspicion: false}}
    - {name: suspicion, label: SWIM+Inf.+Susp., style: swim-infection-suspicion, set: {system.suspicion: true}}
trials: {smoke: 2, standard: 100, full: 1000}
measure: [group_size_end]
tables:
  - name: readings
    title: Cluster size after 175 s, and the fraction of trials near the published size
    caption: >-
      Halving the suspicion timeout and the retransmissions roughly matches the size with suspicion, but contradicts Figure 3(c).
      Halving the loss rate roughly matches only the size with piggybacked updates.
    rows: [reading]
    columns:
      - {label: With suspicion (12), value: 'mean(where(group_size_end, {variant: suspicion}))', digits: 1}
      - {label: near 12, value: '100 * fraction((where(group_size_end, {variant: suspicion}) - 12) ** 2 <= 4)', unit: "%", digits: 0}
      - {label: Infection (4), value: 'mean(where(group_size_end, {variant: infection}))', digits: 1}
      - {label: near 4, value: '100 * fraction((where(group_size_end, {variant: infection}) - 4) ** 2 <= 1)', unit: "%", digits: 0}
      - {label: Basic (2), value: 'mean(where(group_size_end, {variant: basic}))', digits: 1}
      - {label: near 2, value: '100 * fraction((where(group_size_end, {variant: basic}) - 2.25) ** 2 <= 0.5625)', unit: "%", digits: 0}
values:
  - id: best
    value: >-
      100 * max(fraction((by(where(group_size_end, {variant: suspicion}), "reading") - 12) ** 2 <= 4)
      * fraction((by(where(group_size_end, {variant: infection}), "reading") - 4) ** 2 <= 1)
      * fraction((by(where(group_size_end, {variant: basic}), "reading") - 2.25) ** 2 <= 0.5625))
    unit: "%"
    digits: 1

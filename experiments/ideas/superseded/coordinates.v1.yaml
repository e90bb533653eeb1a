id: ideas/coordinates
version: 1
title: Benchmark suite for network coordinates
source: {paper: ideas}
question: Does an extension predict latency better than default and tuned Vivaldi, with and without attackers?
method: |
  Every second, each of 256 hosts samples one of its 32 fixed peers, with 10% noise. We measure the final median relative error
  between honest hosts that never sample each other, so memorizing measurements doesn't help.

  Three scenarios have no attackers: a steady network after 800 s, the same network after 60 s, and a 196-host network where a
  third of the uplinks become ten times slower 200 s before the end. In the other three, 20% of the hosts are malicious.

  Four alternative Vivaldi configurations show what tuning alone can achieve. We chose the scenarios after a pilot with seeds 1
  to 3, and fixed the scoring before running this definition. Afterward, we replaced a larger time step, which was never best,
  with Serf's preset plus guards, which was best on half of the criteria.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper, neighbours: 32}
network: {dataset: synthetic-internet, noise: 0.1}
run: {duration: 800s}
sweep:
  family:
    - {name: steady, label: steady network}
    - {name: early, label: first minute, set: {run.duration: 60s}}
    - name: routes
      label: changed routes
      set:
        network.dataset: null
        network.transit_stub: {hosts: 16}
        faults:
          - {at: 600s, slow: {stub: 0, factor: 10}}
          - {at: 600s, slow: {stub: 1, factor: 10}}
          - {at: 600s, slow: {stub: 2, factor: 10}}
          - {at: 600s, slow: {stub: 3, factor: 10}}
    # These liars are there from the start, so a defence cannot count on a clean period to learn from.
    - {name: disorder, label: random lies, set: {system.attack: {kind: disorder, share: 0.2, reach: 800ms}}}
    - name: repulsion
      label: repelling lies
      set: {system.attack: {kind: repulsion, share: 0.2, reach: 800ms}, run.attack_after: 400}
    - name: frog
      label: creeping lies
      set: {system.attack: {kind: layers, share: 0.2, layers: [{frog: {step: 500us, groups: 4}}]}, run.attack_after: 200}
  config:
    - {name: vivaldi, label: Vivaldi}
    - {name: small_step, label: small step, set: {system.cc: 0.1}}
    - {name: guards, label: guards, set: {system.guards: {max_step: 10ms, error_floor: 0.2, outlier: 5}}}
    - {name: serf, label: Serf, set: {system.preset: serf}}
    - {name: guarded_serf, label: guarded Serf, extends: guards, set: {system.preset: serf}}
trials: {smoke: 1, standard: 20, full: 200}
recompute: 2 trials
measure: [unseen_honest_error, unseen_honest_error_p90, frame_movement_ms]
comparison:
  variants: config
  families: family
  rival: [vivaldi, small_step, guards, serf, guarded_serf]
  error: unseen_honest_error
  margin: 0.1
  tie: 0.03
  also:
    # A median would hide an idea that gives up on a minority of the hosts.
    - {label: 90th percentile, measure: unseen_honest_error_p90, family: steady}
    - {label: movement, unit: ms/s, measure: frame_movement_ms, family: steady}
  caption: Rows are median errors on pairs never sampled; the percentile and the coordinates' movement are the steady network's.
  fixed: [network, faults, run, system.protocol, system.attack, system.data_centres, system.servers,
    system.pattern, system.neighbours, system.neighbour_choice, system.near_within]

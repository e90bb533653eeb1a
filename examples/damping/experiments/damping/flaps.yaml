version: 1
title: Flap damping
source: {paper: damping}
question: How many verdicts on a flapping member does damping save, and how much longer is that member off the lists?
method: One of 16 members is blocked for 15 s and runs for 5 s, by turns, for five minutes.
worlds: [simulation, loopback]
system: {protocol: swim, preset: lan, members: 16}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 10s, slow: {members: 1, blocked: 15s, normal: 5s, for: 300s}}]
run: {duration: 420s}
sweep:
  config:
    - {name: lifeguard, label: Lifeguard, style: lifeguard}
    - {name: damping, label: With damping, set: {system.layers: [damping]}}
trials: {smoke: 1, standard: 20, full: 200}
measure: [verdicts_on_impaired, off_lists]
tables:
  - name: flaps
    columns:
      - {label: Verdicts on it, value: mean(verdicts_on_impaired), digits: 0, interval: true}
      - {label: Time off the lists, unit: "% of all pairs", value: 100 * mean(off_lists), digits: 1, interval: true}

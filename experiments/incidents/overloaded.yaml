version: 1
title: Overloaded hosts, and who flaps
source: {paper: lifeguard2018, section: I}
question: When a host is overloaded, do the others flap, or does it?
method: |
  One or eight of 64 hosts stall for 16 s at a time and then read what has come meanwhile, for ten minutes. Lifeguard is
  on, as in Consul, Serf and Nomad, or off. A verdict is one member's: many may declare the same one failed.
worlds: [simulation]
system: {protocol: swim, preset: deployed, members: 64, lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}
network: {latency: {uniform: [200us, 1ms]}}
faults:
  - {at: 60s, slow: {members: 1, blocked: 16s, normal: 64ms, for: 600s}}
run: {warmup: 60s, duration: 660s}
sweep:
  faults.0.slow.members: [1, 8]
  lifeguard:
    - {name: on}
    - {name: off, set: {system.lifeguard: {lha_probe: false}}}
trials: {smoke: 1, standard: 20, full: 200}
measure: [flaps, false_positives]
tables:
  - name: overloaded
    title: In ten minutes, by the number of overloaded members
    columns:
      - {label: Flaps, value: mean(flaps), digits: 0}
      - {label: Verdicts on healthy members, value: mean(false_positives), digits: 1}
values:
  - {id: flaps, value: 'mean(by(where(flaps, {lifeguard: on}), "members"))'}
  - {id: verdicts, value: 'mean(by(where(false_positives, {lifeguard: on}), "members"))'}
  - {id: verdicts-without, value: 'mean(by(where(false_positives, {lifeguard: off}), "members"))'}

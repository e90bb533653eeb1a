version: 1
title: Overloaded hosts
source: {paper: lifeguard2018, section: I}
question: When a host is overloaded, does only that host flap, or do healthy ones flap too?
method: |
  For ten minutes, one or eight of 64 hosts repeatedly stall for 16 s and then read their backlog. We compare Lifeguard, which
  Consul, Serf, and Nomad use, with plain SWIM. If several members declare the same member dead, each one counts.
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
    - {name: off, set: {system.lifeguard.lha_probe: false, system.lifeguard.lha_suspicion: null, system.lifeguard.buddy: null}}
trials: {smoke: 1, standard: 20, full: 200}
measure: [flaps, false_positives]
tables:
  - name: overloaded
    title: Totals by number of overloaded members
    caption: The totals cover ten minutes.
    columns:
      - {label: Flaps, value: mean(flaps), digits: 0}
      - {label: Healthy members declared dead, value: mean(false_positives), digits: 1}
values:
  - {id: flaps, value: 'mean(by(where(flaps, {lifeguard: on}), "members"))'}
  - {id: verdicts, value: 'mean(by(where(false_positives, {lifeguard: on}), "members"))'}
  - {id: verdicts-without, value: 'mean(by(where(false_positives, {lifeguard: off}), "members"))'}

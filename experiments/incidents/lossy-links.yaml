version: 1
title: One-way packet loss on some links
source: {paper: hashicorp-memberlist, section: "state.go, probeNode"}
question: Do lossy links make healthy members flap, or hide a crash?
method: |
  Of the 992 one-way links between 32 members, 20% drop some of their packets. One member crashes after ten minutes.
worlds: [simulation, memberlist, loopback]
system: {protocol: swim, preset: deployed, members: 32, lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}}
network:
  latency: {uniform: [200us, 800us]}
  rules: [{links: 20%, lose: 10%}]
faults: [{at: 660s, crash: {members: 1}}]
run: {warmup: 60s, duration: 720s}
sweep:
  network.rules.0.lose: [0%, 10%, 30%, 100%]
trials: {smoke: 1, standard: 10, full: 100}
measure: [flaps, probe_failures, stream_acks, agreement]
tables:
  - name: lossy-links
    title: Lossy links, and a crash
    caption: The trials cover ten minutes.
    columns:
      - {label: Flaps, value: mean(flaps), digits: 1}
      - {label: Failed probes of running members, value: mean(probe_failures), digits: 1}
      - {label: Probes that only TCP answered, value: mean(stream_acks), digits: 1}
      - {label: Time until removed by all, value: median(agreement), unit: s, digits: 1}
values:
  - {id: flaps, value: 'sum(flaps)'}

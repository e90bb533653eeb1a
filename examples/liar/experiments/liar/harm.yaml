version: 1
title: A member that lies
source: {paper: liar}
question: What harm does one lie do, and do witnesses help?
method: For 30 s, one of 12 members tells another every 5 s that a third is suspected, or that it has failed.
worlds: [simulation, loopback]
system: {protocol: swim, members: 12}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 1s, behave: {members: 1, for: 31s, layers: [{liar: {verdict: false}}], healthy: false}}]
run: {duration: 40s}
sweep:
  faults.0.behave.layers.0.liar.verdict: [false, true]
  preset: [lan, witness]
trials: {smoke: 1, standard: 20, full: 200}
measure: [lies, false_positives_at_healthy, refutations]
tables:
  - name: harm
    columns:
      - {label: False positives for each lie, value: sum(false_positives_at_healthy) / sum(lies), digits: 1, interval: true}
      - {label: Refutations for each lie, value: sum(refutations) / sum(lies), digits: 1}

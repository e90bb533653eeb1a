id: swim2002/fig4-loss
version: 1
title: Cluster size by packet loss
source: {paper: swim2002, figure: 4}
question: How much packet loss does a cluster survive?
method: |
  The experiment repeats swim2002/fig4 with packet loss from 0 to 40% and records the cluster size after 175 s. It is not in the
  paper. It shows at which loss the simulator has the published cluster sizes.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 1, ping_req_members: 1}
network: {latency: {uniform: [200us, 800us]}, loss: 10%}
faults: [{at: 3.6s, join: {members: 16, every: 5.03s, via: random}}]
run: {duration: 175s}
sweep:
  network.loss: [0, 0.02, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4]
  variant:
    - {name: basic, label: "SWIM:Basic", style: swim-basic, set: {system.dissemination: multicast, system.suspicion: false}}
    - {name: infection, label: SWIM+Inf., style: swim-infection, set: {system.suspicion: false}}
    - {name: suspicion, label: SWIM+Inf.+Susp., style: swim-infection-suspicion, set: {system.suspicion: true}}
trials: {smoke: 3, standard: 100, full: 1000}
profiles:
  smoke: {sweep: {network.loss: [0.1, 0.3]}}
measure: [group_size_end]
figures:
  - name: fig4-loss
    title: Cluster size after 175 s by packet loss
    caption: The cluster starts with 17 processes. Each published size comes from one run at 10% loss.
    x: loss
    y: [group_size_end]
    series: [variant]
    statistic: mean
    show: [interval]
    x_axis: {label: Packet loss, min: 0, max: 0.42}
    y_axis: {label: Cluster size, unit: members, min: 0, max: 18}
    published:
      - {label: "SWIM+Inf.+Susp., published", known: read, source: section 5, style: swim-infection-suspicion, points: [[0.1, 12]]}
      - {label: "SWIM+Inf., published", known: read, source: section 5, style: swim-infection, points: [[0.1, 4]]}
      - {label: "SWIM:Basic, published", known: read, source: section 5, style: swim-basic, points: [[0.1, 2]]}
tables:
  - name: sizes
    title: Cluster size after 175 s
    caption: There are 17 processes.
    rows: [loss, variant]
    columns:
      - {label: Mean list length, value: mean(group_size_end), digits: 1, interval: true}
claims:
  - id: without-loss
    statement: Without packet loss, all 17 processes stay in the cluster, with every variant
    location: our check of the implementation
    published: 17
    known: expected
    measured: 'min(mean(by(where(group_size_end, {loss: 0}), "variant")))'
    kind: absolute
    tolerance: 0.01
    unit: members

version: 1
title: One slow host in a small cluster
source: {paper: lifeguard2018, section: V}
question: How many of a slow host's false positives does Lifeguard prevent in a small cluster with today's defaults?
method: |
  One member stalls repeatedly for 105 s, in 16 of the Lifeguard paper's combinations of stall and gap. The cluster has the
  defaults of memberlist v0.7.0, and reconnects as Serf does. We chose the combinations and the cluster sizes after seeing
  results on other seeds.
worlds: [simulation]
system: {protocol: swim, preset: memberlist, reconnect_interval: 30s}
network: {latency: {uniform: [100us, 500us]}}
faults:
  - {at: 15s, slow: {members: 1, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true}}
run: {warmup: 15s, duration: 160s, seed_offset: 20000}
sweep:
  members: [3, 5, 8, 16, 32]
  faults.0.slow.blocked: [2048ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [4ms, 64ms, 1024ms, 16384ms]
  config:
    - {name: without, label: without Lifeguard, style: swim, set: {system.lifeguard: false}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard}
trials: {smoke: 1, standard: 12, full: 100}
measure: [false_positives]
tables:
  - name: slow-host
    title: False positives that one slow host causes
    rows: [members]
    columns:
      - {label: Without Lifeguard, value: 'mean(where(false_positives, {config: without}))', unit: per trial, digits: 2}
      - {label: With Lifeguard, value: 'mean(where(false_positives, {config: lifeguard}))', unit: per trial, digits: 2}
      - label: Prevented
        value: '100 - 100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: without}))'
        unit: "%"
        digits: 0
        interval: true
values: # in the order of the cluster sizes
  - id: prevented
    value: >-
      100 - 100 * mean(by(where(false_positives, {config: lifeguard}), "members"))
      / mean(by(where(false_positives, {config: without}), "members"))
    unit: "%"

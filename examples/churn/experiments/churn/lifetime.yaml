version: 1
title: SWIM under churn
source: {paper: churn}
question: How much of a membership list is out of date when members last only minutes?
method: |
  Each of 48 members crashes or leaves gracefully after an exponentially distributed lifetime. A new member replaces it 5 s
  later.
worlds: [simulation]
system: {protocol: swim, preset: deployed, members: 48}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 0s, churn: {lifetime: {exponential: 10m}, down: 5s, leaves: 0%}}]
run: {warmup: 30s, duration: 300s}
sweep:
  faults.0.churn.lifetime.exponential: [2m, 5m, 15m]
  faults.0.churn.leaves: [0%, 100%]
trials: {smoke: 1, standard: 10, full: 100}
measure: [stale_entries, exact_lists, queue_mean]
figures:
  - name: lifetime
    x: exponential
    y: [{label: stale, value: 100 * mean(stale_entries)}]
    series: [leaves]
    levels: {leaves: "{} say goodbye"}
    x_axis: {label: Mean lifetime}
    y_axis: {label: Stale entries, unit: "%", min: 0}
  - name: exact
    kind: curve
    y: exact_lists
    where: {exponential: 5m}
    series: [leaves]
    levels: {leaves: "{} say goodbye"}
    y_axis: {label: Members with an exact list, min: 0}
tables:
  - name: lists
    columns:
      - {label: Stale entries, unit: "%", value: 100 * mean(stale_entries), digits: 2, interval: true}
      - {label: Gossip queue, unit: updates, value: mean(queue_mean), digits: 2}

id: chaos/clocks-overlap
version: 1
title: A machine sleeps, and its clock is slow when it wakes up
source: {paper: chaos}
question: Does the clock go right in the end?
method: Found at random, and made shorter.
worlds: [simulation]
system: {protocol: swim, members: 3, preset: recommended, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: 1ms}
faults:
  - {at: 10s, pause: {ids: [2], for: 40s, suspend: true}}
  - {at: 40s, clock: {ids: [2], for: 20s, speed: 0.5}}
run: {duration: 300s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

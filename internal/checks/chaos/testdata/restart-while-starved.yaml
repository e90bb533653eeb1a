id: chaos/restart-while-starved
version: 1
title: A process that is short of processor time is started again
source: {paper: chaos}
question: Is the new process free of what had befallen the old one?
method: Found at random, and made shorter.
worlds: [simulation]
system: {protocol: swim, members: 4, preset: recommended, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: 1ms}
faults:
  - {at: 10s, cpu_exhaustion: {ids: [1], run: 100ms, stall: 1s, per_message: 5ms, for: 30s}}
  - {at: 20s, restart: {ids: [1], down: 5s, same_name: true}}
run: {duration: 300s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

id: chaos/ping-to-old-address
version: 1
title: A member moves while a ping over a stream is on its way to it
source: {paper: chaos}
question: Is the ping lost, or does the new process answer it?
method: Found at random, and made as short as possible.
worlds: [simulation]
system: {members: 5, preset: recommended, protocol: swim, push_pull_interval: 2s, reconnect_interval: 5s}
network: {duplicate: 10%, latency: {uniform: [1ms, 40ms]}, reorder: 10%, reorder_delay: 50ms}
faults:
  - {at: 24s, rule: {block: datagrams, both_ways: true, for: 60s, from: {ids: [2]}}}
  - {at: 28s, cpu_exhaustion: {for: 60s, ids: [2, 3], run: 100ms, stall: {exponential: 1s}}}
  - {at: 28s, restart: {down: 3s, ids: [4], new_address: true, same_name: true}}
  - {at: 29s, leave: {ids: [0, 2]}}
  - {at: 27s, join: {members: 1, via: random}}
run: {duration: 340s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

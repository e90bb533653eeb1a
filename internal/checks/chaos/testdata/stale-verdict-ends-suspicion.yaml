id: chaos/stale-verdict-ends-suspicion
version: 1
title: An old verdict returns to its author just after a suspicion has begun
source: {paper: chaos}
question: Is a verdict that a member hears in its own name taken for the end of its time-out?
method: Found at random, and made as short as possible.
worlds: [simulation]
system: {members: 8, preset: witness, protocol: swim, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: {uniform: [1ms, 40ms]}}
faults:
  - {at: 20s, partition: {for: 60s, ids: [7]}}
  - {at: 19s, pause: {for: 45s, ids: [0, 4], suspend: true}}
run: {duration: 379s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

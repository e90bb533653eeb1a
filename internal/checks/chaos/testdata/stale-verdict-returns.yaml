id: chaos/stale-verdict-returns
version: 1
title: A member that wakes up passes on an old verdict, which returns to its author
source: {paper: chaos}
question: Is a verdict that a member hears in its own name taken for a new one without witnesses?
method: Found at random, and made as short as possible.
worlds: [simulation]
system: {layers: [{patience: {for: 60s}}], members: 10, preset: witness, protocol: swim, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: {uniform: [1ms, 40ms]}}
faults:
  - {at: 0s, partition: {for: 60s, ids: [4, 7]}}
  - {at: 5s, pause: {for: 200s, ids: [9]}}
run: {duration: 9m38s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

id: chaos/welcomed-by-own-joiner
version: 1
title: A member whose contact is paused is welcomed by one that joined through it
source: {paper: chaos}
question: Do the two find the contact when it goes on?
method: Found at random, and made as short as possible.
worlds: [simulation]
system: {members: 2, preset: recommended, protocol: swim, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: {uniform: [1ms, 40ms]}}
faults:
  - {at: 80s, join: {members: 1, via: random}}
  - {at: 69s, pause: {for: 46s, ids: [0]}}
  - {at: 70s, restart: {down: 2s, ids: [1], new_address: true, same_name: true}}
run: {duration: 355s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

id: chaos/contact-moved
version: 1
title: Two members come back at new addresses, one through the other
source: {paper: chaos}
question: Do all find together?
method: Found at random, and made shorter.
worlds: [simulation]
system: {protocol: swim, members: 4, preset: recommended, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: 1ms}
faults:
  - {at: 10s, restart: {ids: [2], down: 45s, same_name: true, new_address: true}}
  - {at: 40s, pause: {ids: [0, 1, 3], for: 55s}}
  - {at: 80s, restart: {ids: [0], down: 1s, same_name: true, new_address: true}}
run: {duration: 340s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

id: chaos/mail-to-old-address
version: 1
title: A member moves while slow messages are on their way to it
source: {paper: chaos}
question: Are they lost, or does the new process answer them?
method: Found at random, and made as short as possible.
worlds: [simulation]
system: {members: 6, preset: deployed, protocol: swim, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: 1ms}
faults:
  - {at: 10s, rule: {delay: 700ms, for: 60s}}
  - {at: 30s, restart: {down: 1s, ids: [0], new_address: true, same_name: true}}
  - {at: 33s, restart: {down: 54s, ids: [4], new_address: true, same_name: true}}
run: {duration: 339s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

id: chaos/left-and-contact-gone
version: 1
title: A member leaves, and restarts through a contact that crashes before it answers
source: {paper: chaos}
question: Do the rules allow it to stay alone, since nobody reconnects to a member that has left?
method: Found at random, and made shorter.
worlds: [simulation]
system: {protocol: swim, members: 3, preset: lan, push_pull_interval: 2s, reconnect_interval: 5s}
network: {latency: 1ms}
faults:
  - {at: 20s, leave: {ids: [1]}}
  - {at: 60s, restart: {ids: [1], same_name: true}}
  - {at: 60s, crash: {ids: [2]}}
run: {duration: 320s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

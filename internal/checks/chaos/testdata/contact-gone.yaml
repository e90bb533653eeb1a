id: chaos/contact-gone
version: 1
title: A member joins through one that crashes before it answers, and then hears of others
source: {paper: chaos}
question: Does it begin to probe?
method: Found at random, and made shorter.
worlds: [simulation]
system: {protocol: swim, members: 3, protocol_period: 1s}
network: {latency: 1ms}
faults:
  - {at: 60s, join: {members: 1}}
  - {at: 60s, one_way: {from: {ids: [0]}, to: {ids: [3]}, for: 5s}}
  - {at: 65s, crash: {ids: [0]}}
  - {at: 70s, join: {members: 1, via: random}}
run: {duration: 320s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

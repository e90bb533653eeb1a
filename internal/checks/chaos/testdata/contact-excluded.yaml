id: chaos/contact-excluded
version: 1
title: A member joins through one that is declared faulty meanwhile, and hears of nobody else
source: {paper: chaos}
question: Does its contact go off its list?
method: Found at random, and made shorter.
worlds: [simulation]
system: {protocol: swim, members: 6, protocol_period: 1s, dissemination: multicast}
network: {latency: 1ms}
faults:
  - {at: 60s, crash: {ids: [1]}}
  - {at: 60s, restart: {ids: [1]}}
  - {at: 40s, pause: {ids: [5], for: 55s}}
run: {duration: 335s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_positives]

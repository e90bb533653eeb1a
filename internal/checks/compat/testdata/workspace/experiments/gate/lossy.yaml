version: 1
title: Failed probes under packet loss
source: {paper: swim2002, section: 5}
question: How many probes fail if packets are lost and members also ping over TCP?
method: Eight members of the deployed preset lose two packets in five for a minute.
worlds: [simulation]
system: {protocol: swim, preset: deployed, members: 8}
network: {loss: 40%}
run: {duration: 60s}
trials: {smoke: 2, standard: 8, full: 8}
recompute: 2 trials
measure: [false_detections, stream_acks, bytes_sent]
values:
  - {id: failed, value: mean(false_detections)}
  - {id: bytes, value: mean(bytes_sent)}

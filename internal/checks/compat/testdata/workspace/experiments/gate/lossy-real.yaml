version: 1
title: Failed probes of real processes under packet loss
source: {paper: swim2002, section: 5}
question: How many probes fail if packets are lost and members also ping over TCP?
method: Three processes on loopback lose two packets in five for twenty periods.
worlds: [loopback]
system: {protocol: swim, preset: deployed, members: 3, protocol_period: 200ms, ping_timeout: 100ms}
network: {loss: 40%}
run: {duration: 4s}
trials: {smoke: 1, standard: 2, full: 2}
measure: [stream_acks, bytes_sent]
values:
  - {id: bytes, value: mean(bytes_sent)}

version: 1
title: A small cluster for the bug search
source: {paper: serf}
question: Does the cluster recover from random faults?
method: Run "repro trace serf/cluster --search 200", which chooses the cluster size and the faults.
worlds: [simulation]
system: {protocol: member-program, members: 3, protocol_period: 1s}
network: {latency: {uniform: [1ms, 5ms]}}
run: {duration: 30s}
trials: {smoke: 1, standard: 1, full: 1}
measure: [group_size_end]

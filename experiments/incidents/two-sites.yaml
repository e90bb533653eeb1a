version: 1
title: Two sites 300 ms apart
source: {paper: hashicorp-memberlist, section: "config.go, DefaultWANConfig"}
question: Which profile fits two data centres with 300 ms there and back between them?
method: |
  Ten members at each site lose 2 % of their datagrams for an hour. Then one crashes.
worlds: [simulation]
system: {protocol: swim, preset: lan}
network:
  latency: {uniform: [200us, 300us]}
  sites: [{name: paris, members: 10}, {name: sydney, members: 10}]
  between_sites: 150ms
  loss: 2%
faults: [{at: 3600s, crash: {members: 1}}]
run: {warmup: 60s, duration: 3720s}
sweep:
  system.preset: [lan, wan]
trials: {smoke: 1, standard: 10, full: 100}
measure: [flaps, probe_failures, agreement, busiest_messages]
tables:
  - name: two-sites
    title: An hour, and a crash
    columns:
      - {label: Flaps, value: mean(flaps), digits: 1}
      - {label: Failed probes of running members, value: mean(probe_failures), digits: 1}
      - {label: Until all have removed the crashed one, value: median(agreement), unit: s, digits: 1}
      - {label: Messages of the busiest member, value: mean(busiest_messages), unit: 1/s, digits: 1}
values:
  - {id: removed, value: 'median(by(agreement, "preset"))', unit: s}
  - {id: slower-wan, value: 'median(where(agreement, {preset: wan})) / median(where(agreement, {preset: lan}))'}

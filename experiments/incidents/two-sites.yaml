version: 1
title: Two distant sites
source: {paper: hashicorp-memberlist, section: "config.go, DefaultWANConfig"}
question: Do LAN or WAN settings work better for two data centers with a 300 ms round-trip time?
method: |
  Ten members at each site lose 2% of their packets for an hour. Then one crashes.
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
    title: One hour of packet loss, followed by a crash
    columns:
      - {label: Flaps, value: mean(flaps), digits: 1}
      - {label: Failed probes of running members, value: mean(probe_failures), digits: 1}
      - {label: Time until removed by all, value: median(agreement), unit: s, digits: 1}
      - {label: Messages of the busiest member, value: mean(busiest_messages), unit: 1/s, digits: 1}
values:
  - {id: removed, value: 'median(by(agreement, "preset"))', unit: s}
  - {id: slower-wan, value: 'median(where(agreement, {preset: wan})) / median(where(agreement, {preset: lan}))'}

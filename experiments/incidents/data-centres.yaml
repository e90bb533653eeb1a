version: 1
title: The link between two data centers fails
source: {paper: hashicorp-memberlist, section: "config.go, DefaultWANConfig"}
question: Does a cluster that spans two data centers detect a link failure, and how quickly does it recover?
method: |
  Two sites with five members each have an 80 ms round-trip time. The only fault is a temporary failure of the link between
  them. In Consul, this would affect the WAN gossip pool of servers, but not each data center's LAN pool. The lan and wan
  presets are the RFC's design, so use the memberlist preset to predict Consul.
worlds: [simulation]
system: {protocol: swim, preset: lan}
network:
  latency: {uniform: [200us, 1ms]}
  sites: [{name: paris, members: 5}, {name: sydney, members: 5}]
  between_sites: 40ms
faults:
  - {at: {uniform: [60s, 90s]}, partition: {site: sydney, for: 60s}}
run: {warmup: 60s, duration: 600s}
sweep:
  system.preset: [lan, wan]
  faults.0.partition.for: [20s, 60s, 300s]
trials: {smoke: 2, standard: 200, full: 1000}
measure: [flaps, agreement]
tables:
  - name: data-centres
    title: A link failure between two data centers
    columns:
      - {label: Any member declared dead, value: 100 * fraction(flaps > 0), unit: "% of cuts", digits: 0}
      - {label: Median recovery time, value: median(agreement), unit: s, digits: 0}
      - {label: 95th percentile, value: "quantile(agreement, 0.95)", unit: s, digits: 0}
values:
  - {id: noticed-lan, value: '100 * fraction(where(flaps, {preset: lan, for: 20s}) > 0)', unit: "%"}
  - {id: noticed-wan, value: '100 * fraction(by(where(flaps, {preset: wan, for: [20s, 60s]}) > 0, "for"))', unit: "%"}

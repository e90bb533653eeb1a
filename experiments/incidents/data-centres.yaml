version: 1
title: The link between two data centres is cut
source: {paper: hashicorp-memberlist, section: "config.go, DefaultWANConfig"}
question: Does a group that spans two data centres notice a cut between them, and when is it whole again?
method: |
  Five members at each site, 80 ms apart there and back. The link between the sites fails for a while, and nothing else
  does. Consul has a LAN group in each data centre, which such a cut does not touch, and one WAN group of all servers.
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
    title: A cut between two data centres
    columns:
      - {label: Somebody was declared failed, value: 100 * fraction(flaps > 0), unit: "% of cuts", digits: 0}
      - {label: Whole again after (median), value: median(agreement), unit: s, digits: 0}
      - {label: 19 of 20 within, value: "quantile(agreement, 0.95)", unit: s, digits: 0}
values:
  - {id: noticed-lan, value: '100 * fraction(where(flaps, {preset: lan, for: 20s}) > 0)', unit: "%"}
  - {id: noticed-wan, value: '100 * fraction(by(where(flaps, {preset: wan, for: [20s, 60s]}) > 0, "for"))', unit: "%"}

version: 1
title: A template for your own incident
source: {paper: hashicorp-memberlist, section: "config.go, DefaultLANConfig"}
question: Does a cluster that spans two sites notice when the link between them fails, and how quickly does it recover?
method: |
  Two sites with five members each have an 80 ms round-trip time, and the link between them fails for a while. The members
  have memberlist's LAN defaults, and reconnect as Serf and Consul do.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: memberlist
  reconnect_interval: 30s  # Remove this line for plain memberlist, which never tries a dead member again.
  # For Consul, add the next line. Serf doesn't have this setting.
  # reclaim_after: 30s
  # For a WAN pool, add these timers:
  # protocol_period: 5s
  # ping_timeout: 3s
  # suspicion_mult: 6
  # gossip_interval: 500ms
  # gossip_to_the_dead: 60s
  # push_pull_interval: 60s
  # stream_timeout: 30s
network:
  latency: {uniform: [200us, 1ms]}
  sites: [{name: paris, members: 5}, {name: sydney, members: 5}]
  between_sites: 40ms
faults:
  - {at: {uniform: [60s, 90s]}, partition: {site: sydney, for: 60s}}
run: {warmup: 60s, duration: 300s}
trials: {smoke: 2, standard: 30, full: 200}
measure: [flaps, agreement]
tables:
  - name: template
    title: Flaps and recovery
    columns:
      - {label: Flaps per trial, value: mean(flaps), digits: 1}
      - {label: Trials in which the lists agree at the end, value: 100 * count(agreement) / count(flaps), unit: "%", digits: 0}
      - {label: Median time until the lists agree, value: median(agreement), unit: s, digits: 1}

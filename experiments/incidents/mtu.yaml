version: 1
title: Large UDP packets are dropped
source: {paper: hashicorp-memberlist, section: "config.go, UDPBufferSize"}
question: What does a tunnel with a small MTU do to a cluster that sends UDP packets of up to 1,400 bytes?
method: |
  Twenty members join a cluster of 20 within a second, so that gossip fills its UDP packets. A tunnel drops those over 1,280
  bytes.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: deployed
  members: 20
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
  wire: {codec: memberlist, name_bytes: 20, meta_bytes: 250}
network: {latency: {uniform: [200us, 1ms]}}
faults:
  - {at: 60s, rule: {block: datagrams, larger_than: 1280}}
  - {at: 61s, join: {members: 20, every: 50ms}}
run: {warmup: 60s, duration: 240s}
sweep:
  packet_bytes:
    - {name: as-it-comes, label: "1,400 (memberlist)"}
    - {name: smaller, label: "1,200", set: {system.wire.packet_bytes: 1200}}
trials: {smoke: 1, standard: 20, full: 200}
measure: [agreement, off_lists]
tables:
  - name: mtu
    title: Time until all members know each other
    caption: The cluster has 40 members, and packets over 1,280 bytes are dropped.
    columns:
      - {label: Median time, value: median(agreement), unit: s, digits: 1}
      - {label: Time missing from lists, value: 100 * mean(off_lists), unit: "%", digits: 2}
values:
  - {id: all-know, value: 'median(by(agreement, "packet_bytes"))', unit: s}

id: lifeguard2018/compression
version: 1
title: Bytes as agents send them, compressed
source: {paper: lifeguard2018, table: "VI"}
question: Agents compress what they send. What does that change in the bytes of Table VI, and how much do they hang on what the messages contain?
method: |
  A part of the interval experiment's grid, with messages that have contents and are encoded. memberlist packs a datagram, makes a
  compress message of it (LZW) and sends the shorter of the two; it always compresses a push/pull. Its default is on, and
  Consul left it so. What fits a datagram is planned before compression, so that it changes bytes and nothing else: with and
  without it, trials are the same but for their bytes. The LZW is really run; sizes are exactly those of unmodified memberlist.
  The paper's agents were Consul's, of an unknown version. The contents tried: Consul 0.8, whose metadata are seven tags,
  107 bytes, among them a random UUID; Consul 0.6, without that, 66 bytes; and today's Serf without tags, 2 bytes. Names have 8
  bytes, addresses are 10.0.0.x. An ack bears the Vivaldi coordinate that the member has by then (130 bytes), learnt from its own probes;
  without coordinates it bears nothing. Exchanges of lists bear Serf's state. Pings name their sender in today's library and, as we
  remember, did not in Consul 0.6 and 0.8, whose protocol versions are assumed to be today's. Serf's own gossip of joins, and what
  Consul's agents do beside it, is not modelled.
  The standard profile has one seed. With two, 16 slow members and pauses of 64 ms, no share had an interval wider than ± 1.1 points.
worlds: [simulation]
system:
  protocol: swim
  preset: deployed
  await_fallback: false
  count_dead: false
  largest_first: false
  members: 128
  suspicion_mult: 5
  wire: {codec: memberlist, contents: consul-0.8}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 12, blocked: 128ms, normal: 64ms, for: 120s}}]
run: {warmup: 15s, duration: 135s}
sweep:
  faults.0.slow.members: [4, 12, 24]
  faults.0.slow.blocked: [128ms, 2048ms, 8192ms, 32768ms]
  faults.0.slow.normal: [64ms, 1024ms, 16384ms]
  wire:
    - {name: plain, label: not compressed, style: level-1}
    - {name: consul_08, label: Consul 0.8, style: level-2, set: {system.wire.compress: true}}
    - {name: consul_06, label: Consul 0.6, style: level-3, set: {system.wire.contents: consul-0.6, system.wire.compress: true}}
    - {name: serf, label: Serf, style: level-4, set: {system.wire.contents: serf, system.wire.compress: true}}
    - {name: bare, label: no coordinates, style: level-5, set: {system.wire.contents: serf, system.wire.disable_coordinates: true, system.wire.compress: true}}
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lha_suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 1, full: 1}
profiles:
  smoke: {sweep: {faults.0.slow.members: [12], faults.0.slow.blocked: [128ms], faults.0.slow.normal: [64ms], wire: [plain, consul_08]}}
  standard: {sweep: {faults.0.slow.members: [12], faults.0.slow.normal: [64ms, 16384ms], wire: [plain, consul_08]}}
measure: [messages_sent, bytes_sent]
figures:
  - name: share
    title: Bytes as a share of plain SWIM's, by what messages contain
    caption: >-
      Not compressed is Consul 0.8, no coordinates is Serf without them. Published are 90.03 % for LHA-Probe, 106.52 % for
      LHA-Suspicion, 99.01 % for the Buddy System and 97.97 % for Lifeguard.
    x: wire
    y: [{label: sent, value: '100 * sum(bytes_sent) / sum(baseline(bytes_sent, {config: swim}))'}]
    series: [config]
    x_axis: {label: Contents}
    y_axis: {label: Bytes, unit: "% of SWIM", min: 0}
  - name: bytes-a-message
    title: Bytes a message in SWIM, by what messages contain
    caption: Not compressed is Consul 0.8, no coordinates is Serf without them. Published is 367.9 over the paper's whole grid.
    x: blocked
    y: [{label: sent, value: sum(bytes_sent) / sum(messages_sent)}]
    series: [wire]
    where: {config: swim}
    x_axis: {label: Length of a block D}
    y_axis: {label: A message, unit: bytes, min: 0}
tables:
  - name: table6
    title: Bytes sent, sums over a part of the grid
    rows: [wire, config]
    columns:
      - {label: Messages, unit: millions, value: sum(messages_sent) / 1000000, digits: 2}
      - {label: "Bytes, % of SWIM", value: '100 * sum(bytes_sent) / sum(baseline(bytes_sent, {config: swim}))', digits: 2}
      - {label: Bytes a message, value: sum(bytes_sent) / sum(messages_sent), digits: 1}
      - {label: "A message, % of Consul 0.8's not compressed", value: '100 * (sum(bytes_sent) / sum(messages_sent)) / (sum(baseline(bytes_sent, {wire: plain})) / sum(baseline(messages_sent, {wire: plain})))', digits: 1}
    notes: ['Published are 367.9 bytes a message for SWIM, 336.4 for LHA-Probe, 352.0 for LHA-Suspicion, 364.0 for the Buddy System and 325.9 for Lifeguard (derived from Table VI), over the paper''s whole grid.']
claims:
  - id: bytes-alone
    statement: With and without compression the same number of messages is sent
    location: derived from memberlist's code
    published: 1
    known: expected
    measured: 'sum(where(messages_sent, {wire: consul_08})) / sum(where(messages_sent, {wire: plain}))'
    kind: exact
    unit: times
  - id: bytes-lha-probe
    statement: With LHA-Probe, 90.03 % of the bytes of SWIM are sent, compressed as Consul 0.8 sends them
    location: table VI
    published: 90.03
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: consul_08, config: lha_probe})) / sum(where(bytes_sent, {wire: consul_08, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
    finding: >-
      The share depends on the grid. Blocks of 2 s with short pauses set off a storm of suspicions and refutations in SWIM, which LHA-Probe ends.
  - id: bytes-lha-probe-plain
    statement: With LHA-Probe, 90.03 % of the bytes of SWIM are sent, not compressed
    location: table VI
    published: 90.03
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: plain, config: lha_probe})) / sum(where(bytes_sent, {wire: plain, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
    finding: >-
      The share depends on the grid. Blocks of 2 s with short pauses set off a storm of suspicions and refutations in SWIM, which LHA-Probe ends.
  - id: bytes-lha-suspicion
    statement: With LHA-Suspicion, 106.52 % of the bytes of SWIM are sent, compressed as Consul 0.8 sends them
    location: table VI
    published: 106.52
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: consul_08, config: lha_suspicion})) / sum(where(bytes_sent, {wire: consul_08, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: bytes-lha-suspicion-plain
    statement: With LHA-Suspicion, 106.52 % of the bytes of SWIM are sent, not compressed
    location: table VI
    published: 106.52
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: plain, config: lha_suspicion})) / sum(where(bytes_sent, {wire: plain, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: bytes-buddy
    statement: With the Buddy System, 99.01 % of the bytes of SWIM are sent, compressed as Consul 0.8 sends them
    location: table VI
    published: 99.01
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: consul_08, config: buddy})) / sum(where(bytes_sent, {wire: consul_08, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: bytes-buddy-plain
    statement: With the Buddy System, 99.01 % of the bytes of SWIM are sent, not compressed
    location: table VI
    published: 99.01
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: plain, config: buddy})) / sum(where(bytes_sent, {wire: plain, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: bytes-lifeguard
    statement: With Lifeguard, 97.97 % of the bytes of SWIM are sent, compressed as Consul 0.8 sends them
    location: table VI
    published: 97.97
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: consul_08, config: lifeguard})) / sum(where(bytes_sent, {wire: consul_08, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
    finding: >-
      The share depends on the grid. Blocks of 2 s with short pauses set off a storm of suspicions and refutations in SWIM, which LHA-Probe ends.
  - id: bytes-lifeguard-plain
    statement: With Lifeguard, 97.97 % of the bytes of SWIM are sent, not compressed
    location: table VI
    published: 97.97
    known: read
    measured: '100 * sum(where(bytes_sent, {wire: plain, config: lifeguard})) / sum(where(bytes_sent, {wire: plain, config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
    finding: >-
      The share depends on the grid. Blocks of 2 s with short pauses set off a storm of suspicions and refutations in SWIM, which LHA-Probe ends.
  - id: order
    statement: A message has the most bytes in SWIM, then with the Buddy System, LHA-Suspicion and LHA-Probe, and the fewest with Lifeguard
    location: table VI
    published: SWIM > Buddy > LHA-Suspicion > LHA-Probe > Lifeguard
    known: derived
    measured: '[sum(where(bytes_sent, {wire: consul_08, config: swim})) / sum(where(messages_sent, {wire: consul_08, config: swim})), sum(where(bytes_sent, {wire: consul_08, config: buddy})) / sum(where(messages_sent, {wire: consul_08, config: buddy})), sum(where(bytes_sent, {wire: consul_08, config: lha_suspicion})) / sum(where(messages_sent, {wire: consul_08, config: lha_suspicion})), sum(where(bytes_sent, {wire: consul_08, config: lha_probe})) / sum(where(messages_sent, {wire: consul_08, config: lha_probe})), sum(where(bytes_sent, {wire: consul_08, config: lifeguard})) / sum(where(messages_sent, {wire: consul_08, config: lifeguard}))]'
    kind: order
    order: falling
    unit: bytes
    finding: >-
      With the Buddy System a message has as many bytes as in SWIM here, to within 0.2 %. Published are 1 % fewer.

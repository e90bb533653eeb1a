id: currey2019/free-coordinates
version: 1
title: Coordinates from SWIM's own probes
source: {paper: currey2019}
question: Are SWIM's own probes enough for accurate coordinates, without extra messages?
method: |
  A cluster of 128 members runs on randomly drawn hosts of the dataset, and one member crashes. Each ack carries its sender's
  coordinate and error estimate. A member updates its own coordinate whenever a member that it pinged directly answers in time.

  For comparison, a dedicated Vivaldi runs on the same network and takes as many samples, each member from 32 fixed random
  neighbors. The error is taken over all pairs of running members, against the recorded RTTs.

  One-way delays have a jitter of 1 ms on average, and 1% of packets are lost. Message sizes follow memberlist's encoding and
  Serf's encoding of a coordinate. They count a coordinate in every ack, although an ack that an indirect prober relays has
  none. A message carries as many updates as fit, rather than the SWIM paper's six.

  The comparison is our own; the talk has no measurement of coordinates.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 128, protocol_period: 1s, ping_timeout: 500ms, ping_req_members: 3, wire: {codec: memberlist, count_only: false, name_bytes: 8, meta_bytes: 100}}
network: {dataset: synthetic-internet, jitter: {exponential: 1ms}, loss: 1%}
faults: [{at: 150s, crash: {members: 1}}]
run: {duration: 600s}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242]
  variant:
    - {name: none, label: no coordinates, style: swim}
    - {name: round_robin, label: round-robin, style: vivaldi-2d-height, set: {system.coordinates: {preset: paper}}}
    - {name: random, label: random targets, style: vivaldi-3d, set: {system.coordinates: {preset: paper}, system.selection: random}}
    - {name: serf, label: "Serf's, round-robin", style: serf, set: {system.coordinates: {preset: serf}}}
trials: {smoke: 1, standard: 12, full: 50}
recompute: all
profiles:
  smoke: {sweep: {network.dataset: [synthetic-internet]}}
measure: [coordinate_error_over_time, dedicated_error_over_time, coordinate_error, coordinate_error_ms, dedicated_error, dedicated_error_ms, coordinate_samples, messages_sent, bytes_sent]
figures:
  - name: free-coordinates
    kind: curve
    title: Error of coordinates from SWIM's probes and from a dedicated Vivaldi
    caption: Both take the same number of samples. SWIM's probes reach all members, those of the dedicated Vivaldi only 32 neighbors.
    y:
      - {label: "SWIM's probes", value: coordinate_error_over_time, style: vivaldi-2d-height}
      - {label: "dedicated, 32 neighbors", value: dedicated_error_over_time, style: vivaldi-2d}
    series: []
    where: {variant: round_robin}
    facet: dataset
    statistic: mean
    show: [interval]
    x_axis: {label: Protocol periods, unit: one probe each, scale: log, min: 1, max: 600}
    y_axis: {label: Median relative error, min: 0, max: 1}
  - name: free-coordinates-variants
    kind: curve
    title: Error of coordinates from SWIM's probes, by variant
    y: [coordinate_error_over_time]
    series: [variant]
    where: {variant: [round_robin, random, serf]}
    facet: dataset
    statistic: mean
    show: [interval]
    x_axis: {label: Protocol periods, unit: one probe each, scale: log, min: 1, max: 600}
    y_axis: {label: Median relative error, min: 0, max: 1}
tables:
  - name: free-coordinates-synthetic
    title: Coordinates from SWIM's probes, on the synthetic Internet
    caption: The trials last 600 periods.
    rows: [variant]
    where: {dataset: synthetic-internet}
    columns:
      - {label: Error, value: mean(coordinate_error), digits: 3, interval: true}
      - {label: Absolute error, unit: ms, value: mean(coordinate_error_ms), digits: 1, interval: true}
      - {label: 'Error, dedicated', value: mean(dedicated_error), digits: 3, interval: true}
      - {label: Samples, value: mean(coordinate_samples), digits: 0}
      - {label: Messages, value: mean(messages_sent) / 128 / 600, digits: 3, unit: a member and second}
      - {label: Sent, value: mean(bytes_sent) / 128 / 600, digits: 1, unit: bytes a member and second}
  - name: free-coordinates-planetlab
    title: Coordinates from SWIM's probes, on PlanetLab-490
    caption: The trials last 600 periods.
    rows: [variant]
    where: {dataset: planetlab490}
    columns:
      - {label: Error, value: mean(coordinate_error), digits: 3, interval: true}
      - {label: Absolute error, unit: ms, value: mean(coordinate_error_ms), digits: 1, interval: true}
      - {label: 'Error, dedicated', value: mean(dedicated_error), digits: 3, interval: true}
      - {label: Samples, value: mean(coordinate_samples), digits: 0}
      - {label: Messages, value: mean(messages_sent) / 128 / 600, digits: 3, unit: a member and second}
      - {label: Sent, value: mean(bytes_sent) / 128 / 600, digits: 1, unit: bytes a member and second}
  - name: free-coordinates-wondernetwork
    title: Coordinates from SWIM's probes, on WonderNetwork-242
    caption: The trials last 600 periods.
    rows: [variant]
    where: {dataset: wondernetwork242}
    columns:
      - {label: Error, value: mean(coordinate_error), digits: 3, interval: true}
      - {label: Absolute error, unit: ms, value: mean(coordinate_error_ms), digits: 1, interval: true}
      - {label: 'Error, dedicated', value: mean(dedicated_error), digits: 3, interval: true}
      - {label: Samples, value: mean(coordinate_samples), digits: 0}
      - {label: Messages, value: mean(messages_sent) / 128 / 600, digits: 3, unit: a member and second}
      - {label: Sent, value: mean(bytes_sent) / 128 / 600, digits: 1, unit: bytes a member and second}
values:
  - {id: coordinate-bytes, value: '(mean(where(bytes_sent, {dataset: synthetic-internet, variant: round_robin})) - mean(where(bytes_sent, {dataset: synthetic-internet, variant: none}))) / 128 / 600', unit: bytes a member and second, digits: 0}
  - {id: serf-coordinate-bytes, value: '(mean(where(bytes_sent, {dataset: synthetic-internet, variant: serf})) - mean(where(bytes_sent, {dataset: synthetic-internet, variant: none}))) / 128 / 600', unit: bytes a member and second, digits: 0}
claims:
  - id: no-message-synthetic
    statement: SWIM sends no extra messages when its members keep coordinates, on the synthetic Internet
    location: our question
    published: 0
    known: expected
    measured: 'mean(where(messages_sent, {dataset: synthetic-internet, variant: round_robin})) - mean(where(messages_sent, {dataset: synthetic-internet, variant: none}))'
    kind: exact
    expect: "0"
    unit: messages
  - id: as-well-synthetic
    statement: After 600 periods, coordinates from SWIM's probes are as accurate as a dedicated Vivaldi's, on the synthetic Internet
    location: our question
    published: as well
    known: expected
    measured: 'mean(where(coordinate_error, {dataset: synthetic-internet, variant: round_robin}))'
    kind: at_most
    expect: 'mean(where(dedicated_error, {dataset: synthetic-internet, variant: round_robin}))'
    tolerance: 5%
  - id: as-soon-synthetic
    statement: After 100 periods, coordinates from SWIM's probes are as accurate as a dedicated Vivaldi's, on the synthetic Internet
    location: our question
    known: expected
    measured: 'mean(at(where(coordinate_error_over_time, {dataset: synthetic-internet, variant: round_robin}), 100))'
    kind: at_most
    expect: 'mean(at(where(dedicated_error_over_time, {dataset: synthetic-internet, variant: round_robin}), 100))'
    tolerance: 10%
  - id: no-message-planetlab
    statement: SWIM sends no extra messages when its members keep coordinates, on PlanetLab-490
    location: our question
    published: 0
    known: expected
    measured: 'mean(where(messages_sent, {dataset: planetlab490, variant: round_robin})) - mean(where(messages_sent, {dataset: planetlab490, variant: none}))'
    kind: exact
    expect: "0"
    unit: messages
  - id: as-well-planetlab
    statement: After 600 periods, coordinates from SWIM's probes are as accurate as a dedicated Vivaldi's, on PlanetLab-490
    location: our question
    published: as well
    known: expected
    measured: 'mean(where(coordinate_error, {dataset: planetlab490, variant: round_robin}))'
    kind: at_most
    expect: 'mean(where(dedicated_error, {dataset: planetlab490, variant: round_robin}))'
    tolerance: 5%
  - id: as-soon-planetlab
    statement: After 100 periods, coordinates from SWIM's probes are as accurate as a dedicated Vivaldi's, on PlanetLab-490
    location: our question
    known: expected
    measured: 'mean(at(where(coordinate_error_over_time, {dataset: planetlab490, variant: round_robin}), 100))'
    kind: at_most
    expect: 'mean(at(where(dedicated_error_over_time, {dataset: planetlab490, variant: round_robin}), 100))'
    tolerance: 10%
  - id: no-message-wondernetwork
    statement: SWIM sends no extra messages when its members keep coordinates, on WonderNetwork-242
    location: our question
    published: 0
    known: expected
    measured: 'mean(where(messages_sent, {dataset: wondernetwork242, variant: round_robin})) - mean(where(messages_sent, {dataset: wondernetwork242, variant: none}))'
    kind: exact
    expect: "0"
    unit: messages
  - id: as-well-wondernetwork
    statement: After 600 periods, coordinates from SWIM's probes are as accurate as a dedicated Vivaldi's, on WonderNetwork-242
    location: our question
    published: as well
    known: expected
    measured: 'mean(where(coordinate_error, {dataset: wondernetwork242, variant: round_robin}))'
    kind: at_most
    expect: 'mean(where(dedicated_error, {dataset: wondernetwork242, variant: round_robin}))'
    tolerance: 5%
  - id: as-soon-wondernetwork
    statement: After 100 periods, coordinates from SWIM's probes are as accurate as a dedicated Vivaldi's, on WonderNetwork-242
    location: our question
    known: expected
    measured: 'mean(at(where(coordinate_error_over_time, {dataset: wondernetwork242, variant: round_robin}), 100))'
    kind: at_most
    expect: 'mean(at(where(dedicated_error_over_time, {dataset: wondernetwork242, variant: round_robin}), 100))'
    tolerance: 10%

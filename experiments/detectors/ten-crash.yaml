id: detectors/ten-crash
version: 2
title: Ten of 1,000 members crash together
source: {paper: rapid2018, figure: 8, table: 2}
question: When do Rapid and memberlist remove ten members that crash together, and how many bytes does it cost?
method: |
  As in the paper, 10 of 1,000 processes crash. The series "memberlist" uses the `lan` preset, which has memberlist's timers and
  Lifeguard, with compression. Rapid has ten observers per member, which raise an alert when four of ten probes are lost, as in
  its paper. They probe once per second, as in its authors' code. detectors/one-step tests the figure's main finding.

  The paper gives neither the measurement window nor Rapid's message format. We measure for one minute, and count a type, a
  sender, six bytes per alert, and one bit per vote. Every message has 28 bytes of headers.

  We wrote the main check and its control after seeing the results. The control is uninformative, because the check fails
  without it too.
worlds: [simulation]
system: {protocol: swim, members: 1000, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 10s, crash: {ids: [50, 150, 250, 350, 450, 550, 650, 750, 850, 950]}}]
run: {duration: 60s}
sweep:
  detector:
    - {name: memberlist, label: memberlist, style: memberlist, set: {system.preset: lan, system.wire: {codec: memberlist, contents: memberlist, compress: true}}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 1, standard: 4, full: 20}
measure: [group_size_first, verdict_s, sent_bytes_mean, sent_bytes_p99, sent_bytes_max, received_bytes_mean, received_bytes_p99, received_bytes_max]
figures:
  - name: ten-crash
    kind: curve
    title: Cluster size on a healthy member's list while several members crash
    caption: Ten of 1,000 members crash. Bands are the range of the trials. For the main finding of the Rapid paper's Figure 8, cite detectors/one-step.
    y: [group_size_first]
    series: [detector]
    band: [0, 1]
    events: [{label: crash, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 0, max: 60}
    y_axis: {label: Cluster size, unit: members, min: 985, max: 1001}
tables:
  - name: ten-crash
    title: What a process receives and sends per second, in KB
    rows: [detector]
    columns:
      - {label: "Received, mean", value: 'mean(received_bytes_mean) / 1000', unit: KB/s, digits: 2}
      - {label: "Sent, mean", value: 'mean(sent_bytes_mean) / 1000', unit: KB/s, digits: 2}
      - {label: "Received, 99%", value: 'mean(received_bytes_p99) / 1000', unit: KB/s, digits: 2}
      - {label: "Sent, 99%", value: 'mean(sent_bytes_p99) / 1000', unit: KB/s, digits: 2}
      - {label: "Received, max", value: 'mean(received_bytes_max) / 1000', unit: KB/s, digits: 2}
      - {label: "Sent, max", value: 'mean(sent_bytes_max) / 1000', unit: KB/s, digits: 2}
values:
  - {id: sooner, value: 'mean(where(verdict_s, {detector: memberlist})) - mean(where(verdict_s, {detector: rapid}))', unit: s}
claims:
  - id: not-sooner
    statement: Rapid removes crashed members later than memberlist
    location: figure 8 and its text
    published: 10
    known: read
    measured: 'mean(where(verdict_s, {detector: rapid})) - mean(where(verdict_s, {detector: memberlist}))'
    kind: at_least
    expect: "0"
    unit: s
    digits: 1
  - id: later
    statement: Rapid removes crashed members some 10 s later than memberlist
    location: figure 8 and its text
    published: 10
    known: read
    measured: 'mean(where(verdict_s, {detector: rapid})) - mean(where(verdict_s, {detector: memberlist}))'
    kind: agrees
    unit: s
    digits: 1
    finding: >-
      Our Rapid is faster than memberlist. Its observers raise an alert after four lost probes, as the paper describes. The
      authors' code waits for ten, which adds 6 s and explains only part of the difference.
    repetitions: 1
    reading_error: 2
  - id: memberlist-mean
    statement: "memberlist: received and sent by a process per second, mean"
    location: table 2
    published: [0.54, 0.64]
    known: read
    measured: '[mean(where(received_bytes_mean, {detector: memberlist})) / 1000, mean(where(sent_bytes_mean, {detector: memberlist})) / 1000]'
    kind: relative
    tolerance: 30%
    unit: KB/s
    digits: 2
  - id: memberlist-p99
    statement: "memberlist: received and sent by a process per second, 99th percentile"
    location: table 2
    published: [5.61, 6.4]
    known: read
    measured: '[mean(where(received_bytes_p99, {detector: memberlist})) / 1000, mean(where(sent_bytes_p99, {detector: memberlist})) / 1000]'
    kind: relative
    tolerance: 30%
    unit: KB/s
    digits: 2
    finding: >-
      This value grows with the length of member names, which the paper doesn't give. We use 8 bytes.
  - id: memberlist-max
    statement: "memberlist: received and sent by a process per second, maximum"
    location: table 2
    published: [7.36, 8.04]
    known: read
    measured: '[mean(where(received_bytes_max, {detector: memberlist})) / 1000, mean(where(sent_bytes_max, {detector: memberlist})) / 1000]'
    kind: relative
    tolerance: 30%
    unit: KB/s
    digits: 2
  - id: rapid-mean
    statement: "Rapid: received and sent by a process per second, mean"
    location: table 2
    published: [0.71, 0.71]
    known: read
    measured: '[mean(where(received_bytes_mean, {detector: rapid})) / 1000, mean(where(sent_bytes_mean, {detector: rapid})) / 1000]'
    kind: relative
    tolerance: 30%
    unit: KB/s
    digits: 2
  - id: rapid-p99
    statement: "Rapid: received and sent by a process per second, 99th percentile"
    location: table 2
    published: [3.66, 3.72]
    known: read
    measured: '[mean(where(received_bytes_p99, {detector: rapid})) / 1000, mean(where(sent_bytes_p99, {detector: rapid})) / 1000]'
    kind: relative
    tolerance: 30%
    unit: KB/s
    digits: 2
  - id: rapid-max
    statement: "Rapid: received and sent by a process per second, maximum"
    location: table 2
    published: [9.56, 11.37]
    known: read
    measured: '[mean(where(received_bytes_max, {detector: rapid})) / 1000, mean(where(sent_bytes_max, {detector: rapid})) / 1000]'
    kind: relative
    tolerance: 30%
    unit: KB/s
    digits: 2
    finding: >-
      Our Rapid piggybacks alerts and votes on probes. The paper broadcasts them separately, and doesn't give their sizes.
controls:
  - name: patient-memberlist
    change: memberlist's suspicions last twice as long
    set: {system.suspicion_mult: 8}
    where: {detector: memberlist}
    trials: 2
    fails: [not-sooner]
scorecard:
  - item: Delay in Figure 8
    shows: After ten crashes, Rapid removes them later than memberlist
    effect: [not-sooner]
    numbers: [later]
    quantities:
      - {name: Rapid's delay behind memberlist, claim: later, digits: 1}
    setup: changed
    note: In our simulation Rapid is faster than memberlist.
  - {item: Table 2, missing: "Its rates depend on the length of the measurement, which the paper does not give."}
  - {item: Other figures, missing: "We did not replicate Rapid's own bootstrap times, or the experiments with ZooKeeper and applications. agreement/startup checks the simulator against memberlist's times in Figure 5."}

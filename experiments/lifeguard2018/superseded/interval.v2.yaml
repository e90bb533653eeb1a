id: lifeguard2018/interval
version: 2
title: False positives and message load under slow members
source: {paper: lifeguard2018, table: "IV and VI, figures 2 and 3"}
question: How many false positives does each component of Lifeguard avoid, and what does it cost in messages?
method: |
  The paper's Interval experiment, on its whole grid C × D × I and with its five configurations. 128 members run HashiCorp's SWIM with α = 5. As in 2017, the newest of equally often sent updates
  goes first (docs/memberlist.md). Without LHA-Suspicion the suspicion time-out is fixed, which the paper writes as β = 1; with it, β = 6 and K = 3. Lifeguard is as in the paper's text.
  After 15 s, C members are slow. All in step, their messages are blocked for D and let through for I, by turns. A run ends with the first block that ends 120 s or more after the beginning. A slow
  member's time-outs go on; its messages wait, and with them the tasks that send. A false positive is a Confirm of a member that is not slow (FP: at any member; FP−: at one that is not slow either).
  The paper ran each combination ten times: 4,320 runs a configuration, and 480 for each C. Its sums are given per run here. The standard profile runs each combination once, full ten times.
  How much single runs scatter comes from five runs of the grid (six with SWIM and with Lifeguard), made with --set trials=5.
  Shares of SWIM, orders and growth keep the tolerances of version 1, which are older than any run of this grid. Counts in a run, which version 1 did not judge, must be as near as two repetitions of
  the paper's own experiment would be in 95 % of cases, 2√2 standard deviations: 15 % for false positives without LHA-Suspicion, and 30 % with it, by how far the sums of figure 2 scatter around a smooth
  curve in C; 2 % for messages and bytes, by how little the Buddy System changes them.
  Messages have the sizes that Consul 0.8 gives them, uncompressed: names of 8 bytes, metadata of 107, coordinates of 130. Which Consul the authors ran is not published. Version 1 had 150 bytes of
  metadata; that false positives at healthy members depend on them was known when this was changed (lifeguard2018/assumptions, lifeguard2018/compression).
worlds: [simulation]
system:
  protocol: swim
  preset: deployed
  await_fallback: false
  count_dead: false
  largest_first: false
  members: 128
  suspicion_mult: 5
  keep_pace: false
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 107, payload_bytes: 130}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 1, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true}}]
run: {warmup: 15s}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 4ms, 16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lha_suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 1, full: 10}
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [64ms]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
figures:
  - name: fig2
    title: False positives by number of slow members
    caption: A run's mean over D and I. Published are the sums of figure 2, divided by the 480 runs for each C.
    x: members
    y: [false_positives]
    series: [config]
    statistic: mean
    show: [interval]
    x_axis: {label: Slow members C, unit: of 128, min: 0, max: 34}
    y_axis: {label: False positives, unit: per run, scale: log}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 2, style: swim, points: [[1, 1.94], [4, 12.3], [8, 23.5], [12, 48.3], [16, 71.7], [20, 95.2], [24, 124.0], [28, 161.0], [32, 171.0]]}
      - {label: "Buddy System, published", known: digitised, source: figure 2, style: buddy, points: [[1, 2.0], [4, 13.4], [8, 17.8], [12, 42.2], [16, 72.0], [20, 96.6], [24, 121.0], [28, 148.0], [32, 149.0]]}
      - {label: "LHA-Probe, published", known: digitised, source: figure 2, style: lha-probe, points: [[1, 1.08], [4, 6.69], [8, 15.1], [12, 31.7], [16, 46.0], [20, 75.9], [24, 87.6], [28, 105.0], [32, 110.0]]}
      - {label: "LHA-Suspicion, published", known: digitised, source: figure 2, style: lha-suspicion, points: [[1, 0.102], [4, 0.652], [8, 0.296], [12, 1.21], [16, 2.83], [20, 2.35], [24, 3.69], [28, 6.07], [32, 4.14]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 2, style: lifeguard, points: [[1, 0.0375], [4, 0.292], [8, 0.231], [12, 0.473], [16, 1.2], [20, 1.58], [24, 1.78], [28, 2.8], [32, 2.51]]}
  - name: fig3
    title: False positives at healthy members by number of slow members
    x: members
    y: [false_positives_at_healthy]
    series: [config]
    statistic: mean
    show: [interval]
    x_axis: {label: Slow members C, unit: of 128, min: 0, max: 34}
    y_axis: {label: False positives at healthy members, unit: per run, min: 0}
  - name: fig2-share
    title: False positives as a share of plain SWIM's
    x: members
    y: [{label: FP, value: '100 * sum(false_positives) / sum(baseline(false_positives, {config: swim}))'}]
    series: [config]
    show: [interval]
    x_axis: {label: Slow members C, unit: of 128, min: 0, max: 34}
    y_axis: {label: False positives, unit: "% of SWIM", min: 0}
pictures:
  - name: false-positive
    title: How a false positive comes about in SWIM
    caption: >-
      A slow member's probe fails only because it could not send. What it says of that reaches other slow members in the
      moment for which they are let through; the refutation does not, and their time-outs run out while they are blocked.
    where: {members: 16, blocked: 32768ms, normal: 64ms, config: swim}
    seed: 1
  - name: false-positive-lifeguard
    title: What is left with Lifeguard
    caption: >-
      The same trial with all of Lifeguard on. The time-out is six times as long until three others confirm the suspicion.
    where: {members: 16, blocked: 32768ms, normal: 64ms, config: lifeguard}
    seed: 1
tables:
  - name: table4
    title: False positives in a run, means over the grid
    caption: FP at any member, FP− at members that are not slow. Published are the sums of table IV, divided by 4,320 runs.
    rows: [config]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2}
      - {label: "FP, published", published: [[swim, 78.47], [lha_probe, 53.14], [lha_suspicion, 2.355], [buddy, 73.83], [lifeguard, 1.202]], known: read, digits: 2}
      - {label: "FP, % of SWIM", value: '100 * sum(false_positives) / sum(baseline(false_positives, {config: swim}))', digits: 2, interval: true}
      - {label: "FP, % published", published: [[swim, 100], [lha_probe, 67.72], [lha_suspicion, 3.00], [buddy, 94.08], [lifeguard, 1.53]], known: read, digits: 2}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 3}
      - {label: "FP−, published", published: [[swim, 0.3069], [lha_probe, 0.1009], [lha_suspicion, 0.0206], [buddy, 0.1368], [lifeguard, 0.0058]], known: read, digits: 3}
      - {label: "FP−, % of SWIM", value: '100 * sum(false_positives_at_healthy) / sum(baseline(false_positives_at_healthy, {config: swim}))', digits: 2, interval: true}
      - {label: "FP−, % published", published: [[swim, 100], [lha_probe, 32.88], [lha_suspicion, 6.71], [buddy, 44.57], [lifeguard, 1.89]], known: read, digits: 2}
  - name: table6
    title: Messages and bytes sent in a run, means over the grid
    caption: Published are the sums of table VI, divided by 4,320 runs.
    rows: [config]
    columns:
      - {label: Messages, unit: thousands, value: mean(messages_sent) / 1000, digits: 1}
      - {label: "Messages, published", unit: thousands, published: [[swim, 100.8], [lha_probe, 99.2], [lha_suspicion, 112.2], [buddy, 100.8], [lifeguard, 111.4]], known: read, digits: 1}
      - {label: "Messages, % of SWIM", value: '100 * sum(messages_sent) / sum(baseline(messages_sent, {config: swim}))', digits: 2, interval: true}
      - {label: "Messages, % published", published: [[swim, 100], [lha_probe, 98.46], [lha_suspicion, 111.31], [buddy, 100.07], [lifeguard, 110.59]], known: read, digits: 2}
      - {label: "Bytes, % of SWIM", value: '100 * sum(bytes_sent) / sum(baseline(bytes_sent, {config: swim}))', digits: 2, interval: true}
      - {label: "Bytes, % published", published: [[swim, 100], [lha_probe, 90.03], [lha_suspicion, 106.52], [buddy, 99.01], [lifeguard, 97.97]], known: read, digits: 2}
      - {label: Bytes a message, value: sum(bytes_sent) / sum(messages_sent), digits: 1}
      - {label: "Bytes a message, published", published: [[swim, 367.9], [lha_probe, 336.4], [lha_suspicion, 352.0], [buddy, 364.0], [lifeguard, 325.9]], known: derived, digits: 1}
  - name: cells
    title: False positives in a run by length of block, means over C and I
    rows: [config, blocked]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2}
  - name: pauses
    title: False positives in a run by length of pause, means over C and D
    rows: [config, normal]
    columns:
      - {label: FP, value: mean(false_positives), digits: 2}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 2}
claims:
  - id: fp-count
    each: config
    statement: "{}: false positives in a run"
    location: table IV
    published: {swim: 78.47, lha_probe: 53.14, buddy: 73.83}
    known: derived
    measured: 'mean(where(false_positives, {config: {}}))'
    kind: relative
    tolerance: 15%
    scatter: 3%
    unit: events
    finding: >-
      With many slow members, SWIM has more false positives here than published. notebooks/slow-members.md lists the causes that were tried.
  - id: fp-count
    each: config
    statement: "{}: false positives in a run"
    location: table IV
    published: {lha_suspicion: 2.355, lifeguard: 1.202}
    known: derived
    measured: 'mean(where(false_positives, {config: {}}))'
    kind: relative
    tolerance: 30%
    scatter: 9%
    unit: events
    finding: >-
      There are few of them, and they scatter: six runs of the grid gave 1.4 to 1.7 with Lifeguard.
  - id: fp
    each: config
    statement: "{}: false positives, as a share of those with SWIM"
    location: table IV
    published: {lha_probe: 67.72}
    known: read
    measured: '100 * sum(where(false_positives, {config: {}})) / sum(where(false_positives, {config: swim}))'
    kind: absolute
    tolerance: 15
    scatter: 1%
    unit: "% of SWIM"
    finding: >-
      Most false positives come from blocks of 16 and 33 s. They are longer than any probe that LHA-Probe can stretch, 9 s.
  - id: fp
    each: config
    statement: "{}: false positives, as a share of those with SWIM"
    location: table IV
    published: {buddy: 94.08}
    known: read
    measured: '100 * sum(where(false_positives, {config: {}})) / sum(where(false_positives, {config: swim}))'
    kind: absolute
    tolerance: 8
    scatter: 2%
    unit: "% of SWIM"
    finding: >-
      Most false positives come from blocks of 16 and 33 s. They are longer than any probe that LHA-Probe can stretch, 9 s.
  - id: fp
    each: config
    statement: "{}: false positives, as a share of those with SWIM"
    location: table IV
    published: {lha_suspicion: 3.00}
    known: read
    measured: '100 * sum(where(false_positives, {config: {}})) / sum(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [1.5, 6]
    scatter: 7%
    unit: "% of SWIM"
    finding: >-
      The share is lower because SWIM has more false positives with many slow members than published.
  - id: fp
    each: config
    statement: "{}: false positives, as a share of those with SWIM"
    location: table IV
    published: {lifeguard: 1.53}
    known: read
    measured: '100 * sum(where(false_positives, {config: {}})) / sum(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [0.75, 3]
    scatter: 9%
    unit: "% of SWIM"
    finding: >-
      The share is lower because SWIM has more false positives with many slow members than published.
  - id: fpm-count
    each: config
    statement: "{}: false positives at healthy members in a run"
    location: table IV
    published: {swim: 0.3069, lha_probe: 0.1009, buddy: 0.1368}
    known: derived
    measured: 'mean(where(false_positives_at_healthy, {config: {}}))'
    kind: relative
    tolerance: 15%
    scatter: 85%
    unit: events
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm-count
    each: config
    statement: "{}: false positives at healthy members in a run"
    location: table IV
    published: {lha_suspicion: 0.0206, lifeguard: 0.0058}
    known: derived
    measured: 'mean(where(false_positives_at_healthy, {config: {}}))'
    kind: relative
    tolerance: 30%
    scatter: 54%
    unit: events
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm
    each: config
    statement: "{}: false positives at healthy members, as a share of those with SWIM"
    location: table IV
    published: {lha_probe: 32.88}
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: {}})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: absolute
    tolerance: 12
    scatter: 44%
    unit: "% of SWIM"
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm
    each: config
    statement: "{}: false positives at healthy members, as a share of those with SWIM"
    location: table IV
    published: {buddy: 44.57}
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: {}})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: absolute
    tolerance: 15
    scatter: 22%
    unit: "% of SWIM"
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm
    each: config
    statement: "{}: false positives at healthy members, as a share of those with SWIM"
    location: table IV
    published: {lha_suspicion: 6.71}
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: {}})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: range
    tolerance: [3, 12]
    scatter: 26%
    unit: "% of SWIM"
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm
    each: config
    statement: "{}: false positives at healthy members, as a share of those with SWIM"
    location: table IV
    published: {lifeguard: 1.89}
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: {}})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: range
    tolerance: [0.5, 4]
    scatter: 72%
    unit: "% of SWIM"
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: messages-count
    each: config
    statement: "{}: messages sent in a run"
    location: table VI
    published: {swim: 100771, lha_probe: 99218, lha_suspicion: 112164, buddy: 100838, lifeguard: 111440}
    known: derived
    measured: 'mean(where(messages_sent, {config: {}}))'
    kind: relative
    tolerance: 2%
    scatter: 0.5%
    unit: messages
    finding: >-
      Suspicions and refutations make the difference: the more there are, the more gossip.
  - id: messages
    each: config
    statement: "{}: messages sent, as a share of those with SWIM"
    location: table VI
    published: {lha_probe: 98.46}
    known: read
    measured: '100 * sum(where(messages_sent, {config: {}})) / sum(where(messages_sent, {config: swim}))'
    kind: absolute
    tolerance: 3
    scatter: 0.4%
    unit: "% of SWIM"
    finding: >-
      Suspicions and refutations make the difference: the more there are, the more gossip.
  - id: messages
    each: config
    statement: "{}: messages sent, as a share of those with SWIM"
    location: table VI
    published: {buddy: 100.07}
    known: read
    measured: '100 * sum(where(messages_sent, {config: {}})) / sum(where(messages_sent, {config: swim}))'
    kind: absolute
    tolerance: 2
    scatter: 0.4%
    unit: "% of SWIM"
    finding: >-
      Suspicions and refutations make the difference: the more there are, the more gossip.
  - id: messages
    each: config
    statement: "{}: messages sent, as a share of those with SWIM"
    location: table VI
    published: {lha_suspicion: 111.31, lifeguard: 110.59}
    known: read
    measured: '100 * sum(where(messages_sent, {config: {}})) / sum(where(messages_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    scatter: 0.4%
    unit: "% of SWIM"
    finding: >-
      Suspicions and refutations make the difference: the more there are, the more gossip.
  - id: bytes-count
    each: config
    statement: "{}: bytes sent in a run"
    location: table VI
    published: {swim: 37071000, lha_probe: 33375000, lha_suspicion: 39487000, buddy: 36703000, lifeguard: 36320000}
    known: derived
    measured: 'mean(where(bytes_sent, {config: {}}))'
    kind: relative
    tolerance: 2%
    scatter: 0.4%
    unit: bytes
    finding: >-
      Ours are counted before compression. With it, a message has about the published size (lifeguard2018/compression).
  - id: bytes
    each: config
    statement: "{}: bytes sent, as a share of those with SWIM"
    location: table VI
    published: {lha_probe: 90.03, lha_suspicion: 106.52, buddy: 99.01, lifeguard: 97.97}
    known: read
    measured: '100 * sum(where(bytes_sent, {config: {}})) / sum(where(bytes_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    scatter: 0.2%
    unit: "% of SWIM"
    finding: >-
      Ours are counted before compression, and depend on what messages contain (lifeguard2018/compression).
  - id: fp-order
    statement: SWIM and the Buddy System have more false positives than LHA-Probe, far more than LHA-Suspicion, and Lifeguard has the fewest
    location: table IV
    published: SWIM >= Buddy > LHA-Probe >> LHA-Suspicion > Lifeguard
    known: read
    measured: '[sum(where(false_positives, {config: swim})), sum(where(false_positives, {config: buddy})), sum(where(false_positives, {config: lha_probe})), sum(where(false_positives, {config: lha_suspicion})), sum(where(false_positives, {config: lifeguard}))]'
    kind: order
    order: falling
    unit: events
    finding: >-
      SWIM and the Buddy System are level here. A suspect need not hear of the suspicion sooner; the slow member cannot read its refutation.
  - id: fpm-order
    statement: At healthy members, SWIM has the most false positives, then the Buddy System, LHA-Probe, LHA-Suspicion, and Lifeguard the fewest
    location: table IV
    published: SWIM > Buddy > LHA-Probe > LHA-Suspicion > Lifeguard
    known: read
    measured: '[sum(where(false_positives_at_healthy, {config: swim})), sum(where(false_positives_at_healthy, {config: buddy})), sum(where(false_positives_at_healthy, {config: lha_probe})), sum(where(false_positives_at_healthy, {config: lha_suspicion})), sum(where(false_positives_at_healthy, {config: lifeguard}))]'
    kind: order
    order: falling
    unit: events
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm-share
    statement: Of SWIM's false positives, 0.39 % are raised at healthy members
    location: table IV
    published: 0.39
    known: derived
    measured: '100 * sum(where(false_positives_at_healthy, {config: swim})) / sum(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [0.1, 2]
    scatter: 30%
    unit: "% of FP"
    finding: >-
      False positives at healthy members come from storms, in which refutations no longer fit the datagrams. Their number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: growth
    statement: SWIM has 13.9 times as many false positives with 32 slow members as with 4
    location: figure 2
    published: 13.9
    known: digitised
    measured: 'sum(where(false_positives, {config: swim, members: 32})) / sum(where(false_positives, {config: swim, members: 4}))'
    kind: range
    tolerance: [8, 25]
    scatter: 5.5%
    unit: "times"
    finding: >-
      A slow member hears other slow members' suspicions in a pause, and reads the refutations only after the next block. Such pairs grow with the square of C, in unmodified memberlist, too (agreement/slow-members). notebooks/slow-members.md lists the causes that were tried.
  - id: by-members
    statement: "SWIM's false positives in a run, with 1, 4, 8 and so on up to 32 slow members"
    location: figure 2
    published: [1.94, 12.3, 23.5, 48.3, 71.7, 95.2, 124.0, 161.0, 171.0]
    known: digitised
    measured: 'mean(by(where(false_positives, {config: swim}), "members"))'
    kind: relative
    tolerance: 40%
    scatter: 10%
    unit: events
    finding: >-
      With many slow members, SWIM has more false positives here than published. notebooks/slow-members.md lists the causes that were tried.
  - id: every-c
    statement: With any number of slow members, Lifeguard has 1 to 2 % of SWIM's false positives
    location: "section V, on figure 2, whose points are 1.0 to 2.4 %"
    published: 1 to 2 %
    known: second-hand
    measured: '100 * sum(by(where(false_positives, {config: lifeguard}), "members")) / sum(by(where(false_positives, {config: swim}), "members"))'
    kind: range
    tolerance: [0.9, 2.4]
    unit: "% of SWIM"
    finding: >-
      With few slow members Lifeguard has hardly any false positive in one run of each combination. With many, SWIM has more than published.
  - id: fpm-every-c
    statement: "At healthy members, SWIM has at least ten times the false positives of Lifeguard with any number of slow members"
    location: section V, on figure 3
    published: 10 to 100 times
    known: second-hand
    measured: 'max(10 * sum(by(where(false_positives_at_healthy, {config: lifeguard}), "members")) - sum(by(where(false_positives_at_healthy, {config: swim}), "members"))) <= 0'
    kind: order
  - id: fpm-none
    statement: "With some numbers of slow members, Lifeguard has no false positive at healthy members at all"
    location: section V, on figure 3
    published: 0
    known: second-hand
    measured: 'min(sum(by(where(false_positives_at_healthy, {config: lifeguard}), "members")))'
    kind: exact
    unit: events

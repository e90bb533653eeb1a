# Superseded. It was written before we knew the paper's set-up; interval.yaml has that.
id: lifeguard2018/interval
version: 1
title: False positives and message load under slow members
source: {paper: lifeguard2018, table: "IV and VI, figures 2 and 3"}
question: How many false positives does each component of Lifeguard avoid, and what does it cost in messages?
method: |
  128 members run HashiCorp's SWIM with α = 5 and β = 6, as its code was in 2017 (of news sent equally often the newest goes
  first, and not the largest; docs/memberlist.md). After 15 s, C of them are slow for 120 s: all in step, their messages are
  blocked for D and let through for I, by turns. What such a member wants to send waits, and with it the task that sends it; what
  it is sent waits too; its time-outs go on. A false positive is a Confirm of a member that is not slow (FP: at any member; FP−:
  at one that is not slow either). Numbers are sums over the whole grid C × D × I, and are judged as shares of plain SWIM's.
  Only C is confirmed from the paper; D, I, the 120 s, the 15 s, the 128 members and the 10 repetitions are guessed in this version. The standard
  profile takes 4 of 9 values of D and 4 of 8 of I, full takes all. Sizes of names, metadata and coordinates are assumed
  (8, 150 and 130 bytes); lifeguard2018/assumptions says what they matter. Bytes are counted before compression, which
  agents have on; lifeguard2018/compression says what that changes.
worlds: [simulation]
system:
  protocol: swim
  preset: deployed
  await_fallback: false
  count_dead: false
  largest_first: false
  members: 128
  suspicion_mult: 5
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 1, blocked: 1s, normal: 1s, for: 120s}}]
run: {warmup: 15s, duration: 135s}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 256ms, 512ms, 1024ms, 2048ms, 4096ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 4ms, 16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lha_suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 2, full: 10}
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [64ms]}}
  standard: {sweep: {faults.0.slow.members: [1, 4, 8, 16, 24, 32], faults.0.slow.blocked: [128ms, 2048ms, 8192ms, 32768ms], faults.0.slow.normal: [1ms, 64ms, 1024ms, 16384ms]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
figures:
  - name: fig2
    title: False positives by number of slow members
    caption: A trial's mean over D and I; published are sums over the paper's grid, divided by 720, its number of trials for each C as this version guesses.
    x: members
    y: [false_positives]
    series: [config]
    statistic: mean
    show: [interval]
    x_axis: {label: Slow members C, unit: of 128, min: 0, max: 34}
    y_axis: {label: False positives, unit: per trial, scale: log}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 2, style: swim, points: [[1, 1.292], [4, 8.208], [8, 15.65], [12, 32.21], [16, 47.78], [20, 63.5], [24, 82.39], [28, 107.2], [32, 114.0]]}
      - {label: "LHA-Probe, published", known: digitised, source: figure 2, style: lha-probe, points: [[1, 0.719], [4, 4.458], [8, 10.08], [12, 21.15], [16, 30.64], [20, 50.6], [24, 58.4], [28, 69.86], [32, 73.29]]}
      - {label: "LHA-Suspicion, published", known: digitised, source: figure 2, style: lha-suspicion, points: [[1, 0.0681], [4, 0.4347], [8, 0.1972], [12, 0.8097], [16, 1.883], [20, 1.564], [24, 2.461], [28, 4.047], [32, 2.761]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 2, style: lifeguard, points: [[1, 0.025], [4, 0.1944], [8, 0.1542], [12, 0.3153], [16, 0.7986], [20, 1.054], [24, 1.185], [28, 1.865], [32, 1.675]]}
  - name: fig3
    title: False positives at healthy members by number of slow members
    x: members
    y: [false_positives_at_healthy]
    series: [config]
    statistic: mean
    show: [interval]
    x_axis: {label: Slow members C, unit: of 128, min: 0, max: 34}
    y_axis: {label: False positives at healthy members, unit: per trial, min: 0}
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
    title: False positives, sums over the grid
    caption: FP at any member, FP− at members that are not slow.
    rows: [config]
    columns:
      - {label: FP, value: sum(false_positives), digits: 0}
      - {label: "FP, % of SWIM", value: '100 * sum(false_positives) / sum(baseline(false_positives, {config: swim}))', digits: 2, interval: true}
      - {label: "FP, % published", published: [[swim, 100], [lha_probe, 67.72], [lha_suspicion, 3.00], [buddy, 94.08], [lifeguard, 1.53]], known: read, digits: 2}
      - {label: FP−, value: sum(false_positives_at_healthy), digits: 0}
      - {label: "FP−, % of SWIM", value: '100 * sum(false_positives_at_healthy) / sum(baseline(false_positives_at_healthy, {config: swim}))', digits: 2, interval: true}
      - {label: "FP−, % published", published: [[swim, 100], [lha_probe, 32.88], [lha_suspicion, 6.71], [buddy, 44.57], [lifeguard, 1.89]], known: read, digits: 2}
  - name: table6
    title: Messages and bytes sent, sums over the grid
    rows: [config]
    columns:
      - {label: Messages, unit: millions, value: sum(messages_sent) / 1000000, digits: 2}
      - {label: "Messages, % of SWIM", value: '100 * sum(messages_sent) / sum(baseline(messages_sent, {config: swim}))', digits: 2, interval: true}
      - {label: "Messages, % published", published: [[swim, 100], [lha_probe, 98.46], [lha_suspicion, 111.31], [buddy, 100.07], [lifeguard, 110.59]], known: read, digits: 2}
      - {label: "Bytes, % of SWIM", value: '100 * sum(bytes_sent) / sum(baseline(bytes_sent, {config: swim}))', digits: 2, interval: true}
      - {label: "Bytes, % published", published: [[swim, 100], [lha_probe, 90.03], [lha_suspicion, 106.52], [buddy, 99.01], [lifeguard, 97.97]], known: read, digits: 2}
      - {label: Bytes a message, value: sum(bytes_sent) / sum(messages_sent), digits: 1}
      - {label: "Bytes a message, published", published: [[swim, 367.9], [lha_probe, 336.4], [lha_suspicion, 352.0], [buddy, 364.0], [lifeguard, 325.9]], known: derived, digits: 1}
  - name: cells
    title: False positives by length of block and of pause, sums over C
    rows: [config, blocked]
    columns:
      - {label: FP, value: sum(false_positives), digits: 0}
      - {label: FP−, value: sum(false_positives_at_healthy), digits: 0}
claims:
  - id: fp-lifeguard
    statement: Lifeguard has 1.53 % of the false positives of SWIM
    location: table IV
    published: 1.53
    known: read
    measured: '100 * sum(where(false_positives, {config: lifeguard})) / sum(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [0.75, 3]
    unit: "% of SWIM"
    finding: >-
      Nearly all of what remains comes from suspicions that push/pull launders into confirmations: without that, and
      nothing else changed, a few in 10,000 of SWIM's false positives remain (lifeguard2018/laundering,
      lifeguard2018/assumptions). The published runs had the same code path; how often it was taken depends on the
      grid, of which we know only C, and on how exchanges with a slow member time out. Over the whole grid as this version guesses (profile full,
      32,400 trials) the share is 1.01 %: Lifeguard has 6,597 false positives where the paper has 5,193, and SWIM 656,000 where it has 339,002.
  - id: fp-lha-suspicion
    statement: LHA-Suspicion alone has 3.00 %
    location: table IV
    published: 3.0
    known: read
    measured: '100 * sum(where(false_positives, {config: lha_suspicion})) / sum(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [1.5, 6]
    unit: "% of SWIM"
    finding: >-
      Over the whole grid as this version guesses (profile full) it is 1.31 %, below the range: LHA-Suspicion has 8,605 false positives (published 10,174), a
      sixth fewer, but SWIM twice as many, 98 % of them with blocks of 16 and 33 s.
  - id: fp-lha-probe
    statement: LHA-Probe alone has 67.72 %
    location: table IV
    published: 67.72
    known: read
    measured: '100 * sum(where(false_positives, {config: lha_probe})) / sum(where(false_positives, {config: swim}))'
    kind: absolute
    tolerance: 15
    unit: "% of SWIM"
    finding: >-
      More than nine in ten of SWIM's false positives in this grid come from blocks of 33 s, longer than any probe that
      LHA-Probe can stretch (8 s as deployed): the probe that was stuck in the block fails whatever the member thinks
      of its health. The published share is lower, so the published false positives came to a larger part from shorter
      blocks; where reading takes 0.1 ms a message they do, and the share falls (lifeguard2018/handling).
  - id: fp-buddy
    statement: The Buddy System alone has 94.08 %
    location: table IV
    published: 94.08
    known: read
    measured: '100 * sum(where(false_positives, {config: buddy})) / sum(where(false_positives, {config: swim}))'
    kind: absolute
    tolerance: 8
    unit: "% of SWIM"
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
      The first step is none: here the Buddy System changes the number of false positives by less than one in fifty, and its interval has 100 %
      in it. The suspect does not need to hear of the suspicion sooner; its refutation is what the slow member cannot
      read. Unmodified memberlist, which cannot do without the Buddy System, has about as many in virtual time (agreement/slow-members).
  - id: fpm-lifeguard
    statement: Lifeguard has 1.89 % of the false positives of SWIM at healthy members
    location: table IV
    published: 1.89
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: lifeguard})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: range
    tolerance: [0.5, 4]
    unit: "% of SWIM"
    finding: >-
      Lifeguard ends the storms of 2 s blocks that SWIM's false positives at healthy members come from here, and almost none are left. Unmodified
      memberlist in virtual time has trials in which all healthy members declare one of them: 7 of 47 under Lifeguard with 32 slow members (blocks of 33 s, pauses of
      64 ms), 1 of 19 without Lifeguard and with 16 slow ones. The cause is its queue of news since 2018, which may lose a member's own refutation
      (lossy_queue in docs/memberlist.md); with it ours has them as often, 21 of 200 and 10 of 60, and without it none in 200. The code of 2017 had another queue, and so has this definition.
  - id: fpm-lha-suspicion
    statement: LHA-Suspicion alone has 6.71 % at healthy members
    location: table IV
    published: 6.71
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: lha_suspicion})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: range
    tolerance: [3, 12]
    unit: "% of SWIM"
    finding: >-
      False positives at healthy members come in ours from storms: with blocks of 2 s and many slow members, suspicions
      and refutations no longer fit the datagrams, and the refutations come too late. How many there are
      depends on the size of the metadata in an alive message, which is assumed: next to none without metadata, twenty times
      as many with 300 bytes (lifeguard2018/assumptions). LHA-Suspicion's longer time-outs
      do not end them; more than a third of what it leaves comes from blocks of 8 s.
  - id: fpm-lha-probe
    statement: LHA-Probe alone has 32.88 % at healthy members
    location: table IV
    published: 32.88
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: lha_probe})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: absolute
    tolerance: 12
    unit: "% of SWIM"
    finding: >-
      Ours come from storms in blocks of 2 s (see fpm-lha-suspicion). LHA-Probe ends these, because a member stretches its
      probe beyond 2 s; the published ones must also have come from longer blocks.
  - id: fpm-buddy
    statement: The Buddy System alone has 44.57 % at healthy members
    location: table IV
    published: 44.57
    known: read
    measured: '100 * sum(where(false_positives_at_healthy, {config: buddy})) / sum(where(false_positives_at_healthy, {config: swim}))'
    kind: absolute
    tolerance: 15
    unit: "% of SWIM"
    finding: >-
      Ours come from storms in blocks of 2 s (see fpm-lha-suspicion). The Buddy System tells a suspect only when somebody
      pings it, and cannot help news that is crowded out.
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
      Ours come from storms in blocks of 2 s (see fpm-lha-suspicion). So LHA-Probe, which ends these, has fewer than
      LHA-Suspicion here, and the Buddy System as many as SWIM.
  - id: fpm-share
    statement: Of SWIM's false positives, 0.39 % are raised at healthy members
    location: table IV
    published: 0.39
    known: derived
    measured: '100 * sum(where(false_positives_at_healthy, {config: swim})) / sum(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [0.1, 2]
    unit: "% of FP"
    finding: >-
      Ours come from storms in blocks of 2 s, and how many there are hangs on the assumed size of the metadata
      (see fpm-lha-suspicion).
  - id: growth
    statement: SWIM has 13.9 times as many false positives with 32 slow members as with 4
    location: figure 2
    published: 13.9
    known: digitised
    measured: 'sum(where(false_positives, {config: swim, members: 32})) / sum(where(false_positives, {config: swim, members: 4}))'
    kind: range
    tolerance: [8, 25]
    unit: "times"
    finding: >-
      In the traces a slow member that is let through for a moment hears of the suspicions of other slow members before
      it hears their refutations, and is then blocked again until they run out; such pairs grow with the square of C.
      Unmodified memberlist in virtual time grows alike: from 28 to 1,077, or 39 times, with blocks of 33 s and pauses of 64 ms, where ours grows from 29 to
      1,106. In both, reading takes no time. Where it takes 0.1 ms a message, a short pause lets few through,
      each slow member's own suspicions weigh more, and the growth falls to a third; Lifeguard then leaves 7 % (lifeguard2018/handling).
  - id: ratio-16
    statement: With 16 slow members, Lifeguard has at most 4 % of the false positives of SWIM (1.7 % published)
    location: figure 2
    published: 4
    known: derived
    measured: '100 * sum(where(false_positives, {config: lifeguard, members: 16})) / sum(where(false_positives, {config: swim, members: 16}))'
    kind: at_most
    unit: "% of SWIM"
  - id: ratio-24
    statement: With 24 slow members, Lifeguard has at most 4 % of the false positives of SWIM (1.4 % published)
    location: figure 2
    published: 4
    known: derived
    measured: '100 * sum(where(false_positives, {config: lifeguard, members: 24})) / sum(where(false_positives, {config: swim, members: 24}))'
    kind: at_most
    unit: "% of SWIM"
  - id: ratio-32
    statement: With 32 slow members, Lifeguard has at most 4 % of the false positives of SWIM (1.5 % published)
    location: figure 2
    published: 4
    known: derived
    measured: '100 * sum(where(false_positives, {config: lifeguard, members: 32})) / sum(where(false_positives, {config: swim, members: 32}))'
    kind: at_most
    unit: "% of SWIM"
    finding: >-
      As fp-lifeguard: the more members are slow, the more of them confirm each other's suspicions by exchanging
      lists.
  - id: messages-lha-probe
    statement: With LHA-Probe, 98.46 % of the messages of SWIM are sent
    location: table VI
    published: 98.46
    known: read
    measured: '100 * sum(where(messages_sent, {config: lha_probe})) / sum(where(messages_sent, {config: swim}))'
    kind: absolute
    tolerance: 3
    unit: "% of SWIM"
  - id: bytes-lha-probe
    statement: With LHA-Probe, 90.03 % of the bytes of SWIM are sent
    location: table VI
    published: 90.03
    known: read
    measured: '100 * sum(where(bytes_sent, {config: lha_probe})) / sum(where(bytes_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: messages-lha-suspicion
    statement: With LHA-Suspicion, 111.31 % of the messages of SWIM are sent
    location: table VI
    published: 111.31
    known: read
    measured: '100 * sum(where(messages_sent, {config: lha_suspicion})) / sum(where(messages_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: bytes-lha-suspicion
    statement: With LHA-Suspicion, 106.52 % of the bytes of SWIM are sent
    location: table VI
    published: 106.52
    known: read
    measured: '100 * sum(where(bytes_sent, {config: lha_suspicion})) / sum(where(bytes_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: messages-buddy
    statement: With the Buddy System, 100.07 % of the messages of SWIM are sent
    location: table VI
    published: 100.07
    known: read
    measured: '100 * sum(where(messages_sent, {config: buddy})) / sum(where(messages_sent, {config: swim}))'
    kind: absolute
    tolerance: 2
    unit: "% of SWIM"
  - id: bytes-buddy
    statement: With the Buddy System, 99.01 % of the bytes of SWIM are sent
    location: table VI
    published: 99.01
    known: read
    measured: '100 * sum(where(bytes_sent, {config: buddy})) / sum(where(bytes_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: messages-lifeguard
    statement: With Lifeguard, 110.59 % of the messages of SWIM are sent
    location: table VI
    published: 110.59
    known: read
    measured: '100 * sum(where(messages_sent, {config: lifeguard})) / sum(where(messages_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: bytes-lifeguard
    statement: With Lifeguard, 97.97 % of the bytes of SWIM are sent
    location: table VI
    published: 97.97
    known: read
    measured: '100 * sum(where(bytes_sent, {config: lifeguard})) / sum(where(bytes_sent, {config: swim}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"

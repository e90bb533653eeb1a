id: lifeguard2018/processing-time
version: 1
extends: lifeguard2018/authors@1
title: Table IV on the authors' library, with 80 µs to read each packet
source: {paper: lifeguard2018, table: IV, figure: "2"}
question: Does the time that a member takes to read a packet explain why the library has a third fewer false positives than the paper?
method: |
  We repeat all of lifeguard2018/authors, with five repetitions and one change: a member takes 80 µs to read each packet. In that
  experiment, reading takes no time, so a slow member clears its backlog even in a gap of 1 ms, which a real process can't do.
  Applying updates and sending still cost nothing, and the library still runs in virtual time.

  This experiment is post hoc, because we designed it after lifeguard2018/authors fell short of the published counts. 80 µs is the
  cost per packet that we had measured for the simulator's calibrated model. We had also seen pilots with 50, 80, and 200 µs on parts
  of the sweep, mostly with short gaps. In those, 80 µs closed most of the difference for SWIM. None of their trials is included.

  The claims, their tolerances, and the control are those of lifeguard2018/authors. We committed them and the cost before these
  trials, and tried no other cost afterward. A count "without bursts" includes only the false positives that come from a healthy
  member's own timeout.

  Two thirds of SWIM's rise come from gaps of 64 and 256 ms, which are long enough to read the whole backlog. The cause appears to be
  a race when a member resumes. A probe whose deadline passed during the stall raises its suspicion once its TCP connection opens, which
  takes one round trip of the latency that we chose. With instant reads, the backlog is gone by then. At 80 µs per packet, it isn't,
  so the replies to the backlog carry the suspicion to other slow members. In single trials, making the connection wait for the
  backlog removed this part of the rise.

  The default spot check uses long gaps. To check the effect of processing time, add `--set faults.0.slow.members=4
  --set faults.0.slow.blocked=2048ms --set faults.0.slow.normal=1ms`. In that configuration, lifeguard2018/authors has no false
  positives, and this experiment has many.
system: {peer: {read_time: 80us}}
sweep: {config: [swim, lifeguard]} # Both inherited variants, whose labels still apply
figures:
  - name: fig2
    title: False positives by number of slow members, in the paper and in the library with and without processing time
    caption: >-
      The cluster has 128 members of memberlist v0.1.0. Mean per trial over all block lengths D and gaps I. The run without
      processing time is lifeguard2018/authors, and the run with 80 µs per packet is post hoc.
    x: members
    y:
      - {label: "SWIM, 80 µs per packet", value: 'mean(where(false_positives, {config: swim}))', style: swim}
      - {label: "Lifeguard, 80 µs per packet", value: 'mean(where(false_positives, {config: lifeguard}))', style: lifeguard}
    series: []
    show: [interval, points]
    x_axis: {label: Slow members, min: 0, max: 34}
    y_axis: {label: False positives, unit: per trial, scale: log, min: 0.003}
    quoted:
      - {label: "SWIM, 0 µs per packet", claim: lifeguard2018/authors.by-members-swim, style: swim}
      - {label: "Lifeguard, 0 µs per packet", claim: lifeguard2018/authors.by-members-lifeguard, style: lifeguard}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 2, style: swim,
         points: [[1, 1.94], [4, 12.3], [8, 23.5], [12, 48.3], [16, 71.7], [20, 95.2], [24, 124.0], [28, 161.0], [32, 171.0]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 2, style: lifeguard,
         points: [[1, 0.0375], [4, 0.292], [8, 0.231], [12, 0.473], [16, 1.2], [20, 1.58], [24, 1.78], [28, 2.8], [32, 2.51]]}
  - name: share # We added this figure after seeing the results.
    title: Lifeguard's false positives as a percentage of SWIM's, in the paper, three runs of the library, and the simulator
    caption: >-
      The main run is lifeguard2018/authors. The earlier run is lifeguard2018/library, which has one repetition and more metadata.
      The run with 80 µs per packet is post hoc. The paper gives no confidence interval.
    kind: dots
    y:
      - label: memberlist, 80 µs
        value: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
    series: []
    y_axis: {label: False positives with Lifeguard, unit: "% of SWIM's", min: 0.5}
    published: [{label: Published, known: read, source: table IV, points: 1.53}]
    quoted:
      - {label: "memberlist, main run", claim: lifeguard2018/authors.headline}
      - {label: "memberlist, earlier run", claim: lifeguard2018/library.share}
      - {label: Calibrated model, claim: lifeguard2018/interval.fp-lifeguard}
tables:
  - name: table4
    title: False positives per trial, means over all configurations
    caption: >-
      The library is unmodified memberlist v0.1.0 with 80 µs per packet, and the simulator has the calibrated model of
      lifeguard2018/interval. The published values are the sums of table IV, divided by 4,320 trials.
    rows: [config]
    columns:
      - {label: "FP, library", value: mean(false_positives), digits: 2, interval: true}
      - {label: "FP, published", published: [[swim, 78.47], [lifeguard, 1.202]], known: read, digits: 2}
      - label: "FP, simulator"
        quoted: [[swim, lifeguard2018/interval.fp-count-swim], [lifeguard, lifeguard2018/interval.fp-count-lifeguard]]
        digits: 2
      - label: "% of SWIM, library"
        value: '100 * mean(false_positives) / mean(baseline(false_positives, {config: swim}))'
        digits: 2
        interval: true
      - {label: "% of SWIM, published", published: [[lifeguard, 1.53]], known: read, digits: 2}
      - {label: "% of SWIM, simulator", quoted: [[lifeguard, lifeguard2018/interval.fp-lifeguard]], digits: 2}
  - name: healthy
    title: False positives reported by healthy members per trial, means over all configurations
    rows: [config]
    columns:
      - {label: "FP−, library", value: mean(false_positives_at_healthy), digits: 3, interval: true}
      - {label: "FP−, library, without bursts", value: mean(own_verdicts_at_healthy), digits: 3, interval: true}
      - {label: "FP−, published", published: [[swim, 0.3069], [lifeguard, 0.0058]], known: read, digits: 3}
      - label: "FP−, simulator"
        quoted: [[swim, lifeguard2018/interval.fpm-count-swim], [lifeguard, lifeguard2018/interval.fpm-count-lifeguard]]
        digits: 3
      - {label: Trials with any, value: count(false_positives_at_healthy > 0), digits: 0}
      - {label: Trials with over 50, value: count(false_positives_at_healthy > 50), digits: 0}
  - name: gaps
    title: False positives per trial, by the gap between two blocks
    rows: [normal]
    columns:
      - {label: SWIM, value: 'mean(where(false_positives, {config: swim}))', digits: 1}
      - {label: Lifeguard, value: 'mean(where(false_positives, {config: lifeguard}))', digits: 2}
      - {label: Trials with any under Lifeguard, value: 'count(where(false_positives, {config: lifeguard}) > 0)', digits: 0}
  - name: sizes
    title: False positives per trial, by the number of slow members
    rows: [members]
    columns:
      - {label: SWIM, value: 'mean(where(false_positives, {config: swim}))', digits: 1, interval: true}
      - {label: Lifeguard, value: 'mean(where(false_positives, {config: lifeguard}))', digits: 2, interval: true}
      - label: "% of SWIM"
        value: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
        digits: 2
        interval: true
values:
  - {id: removed, value: '100 - 100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))', digits: 1}
  - id: times-published
    value: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim})) / 1.53'
    digits: 2
  - id: share-with-few # We chose this split after seeing the results of lifeguard2018/authors.
    value: >-
      100 * mean(where(false_positives, {config: lifeguard, members: [1, 4, 8, 12, 16]}))
      / mean(where(false_positives, {config: swim, members: [1, 4, 8, 12, 16]}))
    digits: 2
  - id: share-with-many
    value: >-
      100 * mean(where(false_positives, {config: lifeguard, members: [20, 24, 28, 32]}))
      / mean(where(false_positives, {config: swim, members: [20, 24, 28, 32]}))
    digits: 2
  - {id: times-at-healthy, value: 'mean(by(false_positives_at_healthy, "config")) / [0.3069, 0.0058]', digits: 1}
  - {id: times-own, value: 'mean(by(own_verdicts_at_healthy, "config")) / [0.3069, 0.0058]', digits: 2}
  - {id: own-at-slow, value: 'mean(by(own_verdicts_at_impaired, "config"))', digits: 2}
  - id: heard
    value: '100 * (1 - mean(where(own_verdicts_at_healthy, {config: swim})) / mean(where(false_positives_at_healthy, {config: swim})))'
    unit: "%"
    digits: 0
  - {id: runs-with-burst, value: 'count(by(false_positives_at_healthy, "config") > 50)', digits: 0}
  - id: part-at-1024
    value: '100 * sum(where(false_positives, {config: lifeguard, normal: 1024ms})) / sum(where(false_positives, {config: lifeguard}))'
    digits: 0
  - id: part-at-short-gaps
    value: '100 * sum(where(false_positives, {config: lifeguard, normal: [1ms, 4ms]})) / sum(where(false_positives, {config: lifeguard}))'
    digits: 0
  - {id: swim-at-1ms, value: 'mean(where(false_positives, {config: swim, normal: 1ms}))', digits: 0}
  - {id: swim-by-block, value: 'mean(by(where(false_positives, {config: swim}), "blocked"))', digits: 1}
  - {id: swim-at-healthy-by-block, value: 'mean(by(where(false_positives_at_healthy, {config: swim}), "blocked"))', digits: 2}
  - {id: swim-own-by-block, value: 'mean(by(where(own_verdicts_at_healthy, {config: swim}), "blocked"))', digits: 2}
claims:
  - id: prevents
    statement: "In memberlist v0.1.0, Lifeguard has at most 10% of SWIM's false positives"
    location: table IV
    published: 1.53
    known: read
    measured: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
    kind: at_most
    expect: "10"
    unit: "% of SWIM"
  - id: share
    statement: "Lifeguard's false positives, as a percentage of SWIM's, are within a factor of two of the published value"
    location: table IV
    published: 1.53
    known: read
    measured: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [0.765, 3.06]
    unit: "% of SWIM"
  - id: headline
    statement: "Lifeguard has 1.53% of SWIM's false positives"
    location: table IV
    published: 1.53
    known: read
    measured: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
  - id: swim-count
    statement: "SWIM's false positives per trial are within 25% of the published number"
    location: table IV
    published: 78.47
    known: read
    measured: 'mean(where(false_positives, {config: swim}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: protects-healthy
    statement: "Healthy members report at most 10% as many false positives with Lifeguard as with SWIM"
    location: table IV
    published: 1.89
    known: read
    measured: '100 * mean(where(false_positives_at_healthy, {config: lifeguard})) / mean(where(false_positives_at_healthy, {config: swim}))'
    kind: at_most
    expect: "10"
    unit: "% of SWIM"
  - id: costs-messages
    statement: "Lifeguard sends more messages than the library's SWIM, which keeps confirmations, by 3 to 25%"
    location: table VI
    published: 110.59
    known: read
    measured: '100 * mean(where(messages_sent, {config: lifeguard})) / mean(where(messages_sent, {config: swim}))'
    kind: range
    tolerance: [103, 125]
    unit: "% of SWIM"
    finding: >-
      The library cannot test Table VI. Its "SWIM" already gossips the confirmations that LHA-Suspicion adds, and in the paper, too, Lifeguard
      sends only 99.35% of LHA-Suspicion's messages.
  - id: lifeguard-count
    statement: "Lifeguard's false positives per trial are within 25% of the published number"
    location: table IV
    published: 1.202
    known: read
    measured: 'mean(where(false_positives, {config: lifeguard}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: healthy-count
    each: config
    statement: "{}: false positives per trial reported by healthy members are within 25% of the published number"
    location: table IV
    published: {swim: 0.3069, lifeguard: 0.0058}
    known: read
    measured: 'mean(where(false_positives_at_healthy, {config: {}}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: own-count
    each: config
    statement: "{}: without bursts, false positives per trial reported by healthy members are within 25% of the published number"
    location: table IV
    published: {swim: 0.3069, lifeguard: 0.0058}
    known: read
    measured: 'mean(where(own_verdicts_at_healthy, {config: {}}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: every-c
    statement: "With each of nine numbers of slow members from 1 to 32, Lifeguard has at most 10% of SWIM's false positives in memberlist v0.1.0"
    location: figure 2
    published: 1 to 2 %
    known: second-hand
    measured: 'max(100 * mean(by(where(false_positives, {config: lifeguard}), "members")) / mean(by(where(false_positives, {config: swim}), "members")))'
    kind: at_most
    expect: "10"
    unit: "% of SWIM"
  - id: by-members
    each: config
    statement: "{}: false positives per trial are within 25% of the published numbers, with 1, 4, 8 and so on up to 32 slow members"
    location: figure 2
    published:
      swim: [1.94, 12.3, 23.5, 48.3, 71.7, 95.2, 124.0, 161.0, 171.0]
      lifeguard: [0.0375, 0.292, 0.231, 0.473, 1.2, 1.58, 1.78, 2.8, 2.51]
    known: digitised
    measured: 'mean(by(where(false_positives, {config: {}}), "members"))'
    kind: relative
    tolerance: 25%
    unit: events
controls:
  - name: plain-swim
    change: Lifeguard's adaptive timers switched off
    set: {system.lifeguard.s: 0, system.lifeguard.beta: 1}
    where: {config: lifeguard}
    sweep: {faults.0.slow.members: [8, 16], faults.0.slow.blocked: [16384ms, 32768ms], faults.0.slow.normal: [4ms, 64ms, 256ms]}
    trials: 5
    fails: [prevents]
scorecard:
  - item: Table IV with processing time
    repeats: Table IV
    shows: Lifeguard still prevents most false positives in a post hoc run in which reading a packet takes time
    effect: [prevents]
    plot: share
    quantities:
      - {name: "False positives relative to SWIM in memberlist v0.1.0, with 80 µs per packet", claim: headline, unit: "%", digits: 2, headline: true}
      - {name: "SWIM's false positives per trial", claim: swim-count, unit: "1", digits: 1}
      - {name: "Lifeguard's false positives per trial", claim: lifeguard-count, unit: "1", digits: 2}
    setup: changed
    note: We repeated lifeguard2018/authors with 80 µs to read each packet. Pilots had shown that this cost brings SWIM's count close to the paper's, so that match isn't independent confirmation.

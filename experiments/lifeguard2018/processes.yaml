id: lifeguard2018/processes
version: 1
title: Two points of Figure 2 on 128 real processes of the authors' library
source: {paper: lifeguard2018, figure: "2"}
question: Does Lifeguard prevent as many false positives when the members are real processes, on a real clock?
method: |
  Each of 128 members is a process of unmodified memberlist v0.1.0, with the library's own UDP and TCP sockets on one machine. The
  settings are those of lifeguard2018/authors, including Serf's reconnects and no compression, but the latency is the machine's.
  memberlist asks for a UDP receive buffer of 2 MB, and gets it, because `net.core.rmem_max` is 4 MB. Linux then doubles it to 4 MB,
  which is ten times the buffer in virtual time. With 4 and with 16 slow members, we run all 48 combinations of the paper's block
  lengths D and gaps I, once each for SWIM and Lifeguard, in shuffled order.

  A slow member sends and receives nothing for D, and then runs for a gap of I, which it ends by its own clock. A message that it was
  already sending or receiving passes in the next gap, even if no core is free until after that gap. Messages queued behind it may
  have to wait for a later gap. In a trial with 16 slow members, D = 2,048 ms, and I = 1 ms, each of the 816 gaps let messages
  through, the last of them a median of 1.3 ms after the gap began (90th percentile: 13 ms). The slow members began each gap a median
  of 2.7 ms after the earliest of them.

  The two points are separate results, and neither is Table IV. The authors had 16 cores for up to 32 slow members, and we have
  two. So 4 slow members are two per core, which is the most that they had, and 16 are eight per core. Including the
  healthy members, each of our cores runs 64 members, and each of theirs ran 8.

  Confidence intervals resample the combinations, by the rule that lifeguard2018/library describes. That rule widens them when
  few trials have a false positive. A trial has a burst if healthy members report over 50 false positives.

  We chose the claims, their tolerances, and the reconnects after a pilot, but before any recorded trial, and discard no trial for its
  result. The paper's Consul agents reconnect too, and we knew that this helps Lifeguard: with 16 slow members, D = 16,384 ms, and
  I = 64 ms, three unrecorded trials on one core had 16 to 29 false positives each without reconnects, and three had 7 to 12 with them.
  In the pilot, which had seven harsh combinations and no reconnects, Lifeguard prevented 97% with 4 slow members and 89% with 16.

  This recording replaces a complete one (commit dfde41ae), in which a bug in our harness stretched or skipped the gaps of 1 and 4 ms.
  There, Lifeguard prevented 95.4% with 4 slow members and 96.6% with 16, and SWIM had a burst in 1 and 9 of 48 trials. We committed
  to the replacement in advance, and don't pool the two. Each recording's percentages lie within the other's confidence intervals.
  We also lost 15 trials of a first attempt before examining them, and ran at least 37 unsaved trials again after the machine was
  replaced, so the trials come from two machines with the same processor model and kernel.

  Unrecorded trials with the earlier harness suggest that scheduling causes some of Lifeguard's false positives. The slow members
  resume together and share the cores, so each reads only part of its backlog in a gap, and can miss a refutation.

  The control, which shows that the claim `prevents` can fail, switches Lifeguard off, so it reuses SWIM's trials. Measuring again with
  `--rerecord --workers 1` takes about seven hours on an idle machine.
worlds: [memberlist-2017-processes]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  suspicion_mult: 5
  reconnect_interval: 30s
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 106, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, s: 0, beta: 1}
  peer: {compression: false}
faults: [{at: 15s, slow: {members: 16, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true}}]
run: {warmup: 15s, seed_by_faults: true}
sweep:
  faults.0.slow.members: [4, 16]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 4ms, 16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.s: 7, system.lifeguard.beta: 6}}
trials: {smoke: 1, standard: 1, full: 1}
resample: [blocked, normal]
profiles:
  smoke: {sweep: {faults.0.slow.members: [4], faults.0.slow.blocked: [16384ms], faults.0.slow.normal: [256ms]}}
measure: [false_positives, false_positives_at_healthy, probe_failures, probe_failures_at_healthy]
figures:
  - name: fig2
    title: False positives by number of slow members, in the paper, in virtual time, and on real processes
    caption: >-
      The cluster has 128 members of memberlist v0.1.0. Mean per trial over all block lengths D and gaps I. The real processes share
      two cores.
    x: members
    y:
      - {label: "SWIM, real processes", value: 'mean(where(false_positives, {config: swim}))', style: swim}
      - {label: "Lifeguard, real processes", value: 'mean(where(false_positives, {config: lifeguard}))', style: lifeguard}
    series: []
    show: [interval, points]
    x_axis: {label: Slow members, min: 0, max: 34}
    y_axis: {label: False positives, unit: per trial, scale: log, min: 0.003}
    quoted:
      - {label: "SWIM, virtual time", claim: lifeguard2018/authors.by-members-swim, style: swim}
      - {label: "Lifeguard, virtual time", claim: lifeguard2018/authors.by-members-lifeguard, style: lifeguard}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 2, style: swim,
         points: [[1, 1.94], [4, 12.3], [8, 23.5], [12, 48.3], [16, 71.7], [20, 95.2], [24, 124.0], [28, 161.0], [32, 171.0]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 2, style: lifeguard,
         points: [[1, 0.0375], [4, 0.292], [8, 0.231], [12, 0.473], [16, 1.2], [20, 1.58], [24, 1.78], [28, 2.8], [32, 2.51]]}
tables:
  - name: prevented
    title: False positives per trial on 128 real processes, and the percentage that Lifeguard prevents
    caption: >-
      Of the 128 members, 4 or 16 are slow. We read the paper's values off a plot ("digitised"), and measured the others on the
      authors' library. The interval allows for bursts of false positives that our trials may have missed.
    rows: [members]
    columns:
      - {label: "SWIM, paper", known: digitised, digits: 1, published: [[4, 12.3], [16, 71.7]]}
      - {label: SWIM, value: 'mean(where(false_positives, {config: swim}))', digits: 1}
      - {label: "Lifeguard, paper", known: digitised, digits: 2, published: [[4, 0.292], [16, 1.2]]}
      - {label: Lifeguard, value: 'mean(where(false_positives, {config: lifeguard}))', digits: 2}
      - {label: "Prevented, paper", known: digitised, digits: 1, published: [[4, 97.6], [16, 98.3]]}
      - label: Prevented
        value: '100 - 100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
        digits: 1
        interval: true
  - name: points
    title: False positives per trial, in the paper and on real processes
    caption: >-
      The cluster has 128 members, of which 4 or 16 are slow. Where few trials have a report by healthy members, that
      interval allows for three unseen bursts as large as SWIM's largest. The other intervals use only the bursts that we saw, so a
      part's upper limit can exceed the whole's.
    rows: [members, config]
    columns:
      - {label: Published, known: digitised, digits: 2, published: [[4, swim, 12.3], [4, lifeguard, 0.292], [16, swim, 71.7], [16, lifeguard, 1.2]]}
      - {label: Real processes, value: mean(false_positives), digits: 2, interval: true}
      - {label: "% of SWIM", value: '100 * mean(false_positives) / mean(baseline(false_positives, {config: swim}))', digits: 2, interval: true}
      - {label: By healthy members, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: Trials with a burst, value: count(false_positives_at_healthy > 50), digits: 0}
values: # Lists are in the order of the sweep: SWIM and Lifeguard, or 4 and 16 slow members.
  - {id: removed-4, value: '100 - 100 * mean(where(false_positives, {members: 4, config: lifeguard})) / mean(where(false_positives, {members: 4, config: swim}))', digits: 1}
  - {id: removed-16, value: '100 - 100 * mean(where(false_positives, {members: 16, config: lifeguard})) / mean(where(false_positives, {members: 16, config: swim}))', digits: 1}
  # We chose this comparison after seeing the results. It leaves out SWIM's reports by healthy members, but keeps Lifeguard's few.
  - id: removed-at-slow
    value: >-
      100 - 100 * mean(by(where(false_positives, {config: lifeguard}), "members"))
      / (mean(by(where(false_positives, {config: swim}), "members")) - mean(by(where(false_positives_at_healthy, {config: swim}), "members")))
    digits: 0
  # This is post hoc too. It gives Lifeguard one burst like the smallest of SWIM's four, which is the 45th of 48 sorted counts.
  - id: removed-4-with-burst
    value: >-
      100 - 100 * (sum(where(false_positives, {members: 4, config: lifeguard})) + quantile(where(false_positives_at_healthy, {members: 4, config: swim}), 44 / 47))
      / sum(where(false_positives, {members: 4, config: swim}))
    digits: 0
  - id: removed-at-long-gaps
    value: >-
      100 - 100 * mean(by(where(false_positives, {config: lifeguard, normal: [16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]}), "members"))
      / mean(by(where(false_positives, {config: swim, normal: [16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]}), "members"))
    digits: 1
  - id: removed-at-short-gaps
    value: >-
      100 - 100 * mean(by(where(false_positives, {config: lifeguard, normal: [1ms, 4ms]}), "members"))
      / mean(by(where(false_positives, {config: swim, normal: [1ms, 4ms]}), "members"))
    digits: 1
  - {id: at-healthy-4, value: 'mean(by(where(false_positives_at_healthy, {members: 4}), "config"))', digits: 2}
  - {id: at-healthy-16, value: 'mean(by(where(false_positives_at_healthy, {members: 16}), "config"))', digits: 2}
  - {id: bursts-4, value: 'count(by(where(false_positives_at_healthy, {members: 4}), "config") > 50)', digits: 0}
  - {id: bursts-16, value: 'count(by(where(false_positives_at_healthy, {members: 16}), "config") > 50)', digits: 0}
claims:
  - id: prevents
    each: members
    statement: "With {} slow members, Lifeguard has at most 10% of SWIM's false positives on real processes"
    location: figure 2
    published: {4: 2.37, 16: 1.67}
    known: digitised
    measured: '100 * mean(where(false_positives, {members: {}, config: lifeguard})) / mean(where(false_positives, {members: {}, config: swim}))'
    kind: at_most
    expect: "10"
    unit: "% of SWIM"
  - id: share-4
    statement: "With 4 slow members, Lifeguard's false positives, as a percentage of SWIM's, are within a factor of two of the published value"
    location: figure 2
    published: 2.37
    known: digitised
    measured: '100 * mean(where(false_positives, {members: 4, config: lifeguard})) / mean(where(false_positives, {members: 4, config: swim}))'
    kind: range
    tolerance: [1.185, 4.74]
    unit: "% of SWIM"
  - id: share-16
    statement: "With 16 slow members, Lifeguard's false positives, as a percentage of SWIM's, are within a factor of two of the published value"
    location: figure 2
    published: 1.67
    known: digitised
    measured: '100 * mean(where(false_positives, {members: 16, config: lifeguard})) / mean(where(false_positives, {members: 16, config: swim}))'
    kind: range
    tolerance: [0.835, 3.34]
    unit: "% of SWIM"
  - id: swim-count
    each: members
    statement: "With {} slow members, SWIM's false positives per trial are within 25% of the published number"
    location: figure 2
    published: {4: 12.3, 16: 71.7}
    known: digitised
    measured: 'mean(where(false_positives, {members: {}, config: swim}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: lifeguard-count
    each: members
    statement: "With {} slow members, Lifeguard's false positives per trial are within 25% of the published number"
    location: figure 2
    published: {4: 0.292, 16: 1.2}
    known: digitised
    measured: 'mean(where(false_positives, {members: {}, config: lifeguard}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: kept-up
    each: members
    statement: "With {} slow members, the machine keeps up: on average, at most one probe between healthy members fails in a trial"
    location: our check of the machine
    published: {4: 1, 16: 1}
    known: expected
    measured: 'mean(where(probe_failures_at_healthy, {members: {}}))'
    kind: at_most
    unit: events
controls:
  - name: plain-swim
    change: Lifeguard's adaptive timers switched off
    set: {system.lifeguard.s: 0, system.lifeguard.beta: 1}
    where: {config: lifeguard}
    trials: 1
    fails: [prevents]

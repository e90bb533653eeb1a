id: lifeguard2018/library
version: 1
title: Table IV's grid on unmodified memberlist v0.1.0
source: {paper: lifeguard2018, table: IV, figure: "2"}
question: What share of SWIM's false positives does Lifeguard leave in the authors' own library, with no calibrated parameter?
method: |
  The paper's whole grid C × D × I runs once as SWIM and once as Lifeguard, on 128 members of unmodified memberlist v0.1.0 in virtual time.
  A slow member's messages are blocked, and handling a message takes no time. No parameter is calibrated.
  "SWIM" is the library with a health score that stays 0 and β = 1. Lifeguard is the library's default, with α = 5.

  Each of the 432 combinations has one trial, with a seed of its own. Intervals therefore resample the combinations, with SWIM and Lifeguard in pairs.
  This counts the differences between combinations as noise, so the intervals are wider than repeated runs of the grid would give.

  The checks and this rule were committed before the grid ran. A part of it was in view: 24 combinations with 16 slow members and the three longest
  blocks, in which Lifeguard left 1.9 % and SWIM had 0.6 times the published false positives. Its trials are not used.
worlds: [memberlist-2017]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  suspicion_mult: 5
  reconnect_interval: 30s
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true, s: 0, beta: 1}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 16, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true}}]
run: {warmup: 15s, seed_by_faults: true}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 4ms, 16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.s: 7, system.lifeguard.beta: 6}}
trials: {smoke: 1, standard: 1, full: 1}
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms]}}
measure: [false_positives, false_positives_at_healthy, messages_sent]
claims:
  - id: prevents
    statement: "In memberlist v0.1.0, Lifeguard has at most a tenth of SWIM's false positives"
    location: table IV
    published: 1.53
    known: read
    measured: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
    kind: at_most
    expect: "10"
    unit: "% of SWIM"
  - id: share
    statement: "The share of SWIM's false positives that Lifeguard leaves is within a factor of two of the published share"
    location: table IV
    published: 1.53
    known: read
    measured: '100 * mean(where(false_positives, {config: lifeguard})) / mean(where(false_positives, {config: swim}))'
    kind: range
    tolerance: [0.765, 3.06]
    unit: "% of SWIM"
  - id: swim-count
    statement: "SWIM's false positives in a run are within 25 % of the published number"
    location: table IV
    published: 78.47
    known: read
    measured: 'mean(where(false_positives, {config: swim}))'
    kind: relative
    tolerance: 25%
    unit: events
  - id: protects-healthy
    statement: "At healthy members, Lifeguard has at most a tenth of SWIM's false positives"
    location: table IV
    published: 1.89
    known: read
    measured: '100 * mean(where(false_positives_at_healthy, {config: lifeguard})) / mean(where(false_positives_at_healthy, {config: swim}))'
    kind: at_most
    expect: "10"
    unit: "% of SWIM"
  - id: costs-messages
    statement: "Lifeguard sends more messages than SWIM, by 3 to 25 %"
    location: table VI
    published: 110.59
    known: read
    measured: '100 * mean(where(messages_sent, {config: lifeguard})) / mean(where(messages_sent, {config: swim}))'
    kind: range
    tolerance: [103, 125]
    unit: "% of SWIM"
controls:
  - name: plain-swim
    change: Lifeguard switched off
    set: {system.lifeguard.s: 0, system.lifeguard.beta: 1}
    where: {config: lifeguard}
    sweep: {faults.0.slow.members: [8, 16], faults.0.slow.blocked: [16384ms, 32768ms], faults.0.slow.normal: [4ms, 64ms, 256ms]}
    trials: 1
    fails: [prevents]

id: lifeguard2018/library-metadata
version: 1
extends: lifeguard2018/library@1
title: Effect of metadata size on memberlist v0.1.0, with 2 s stalls
source: {paper: lifeguard2018, table: IV}
question: Does our choice of 150 bytes of metadata explain why healthy members report more false positives than in the paper?
method: |
  We rerun the 72 combinations of lifeguard2018/library that have 2,048 ms blocks, with the same seeds and 106 bytes of metadata
  (about the size of Consul 0.8's tags). With 150 bytes, SWIM's healthy members report 11.25 false positives per trial in these
  combinations.

  We chose this subset, the size, and the check after seeing the full sweep and one 106-byte trial, in which the count fell from
  49 to 9. For all block lengths with 106 bytes, see lifeguard2018/authors.
system: {wire: {meta_bytes: 106}}
sweep:
  faults.0.slow.blocked: [2048ms]
resample: [members, normal]
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [2048ms], faults.0.slow.normal: [256ms]}}
figures: []
tables:
  - name: metadata
    title: False positives with less metadata
    caption: The counts cover 72 trials with blocks of 2,048 ms and 106 bytes of metadata.
    rows: [config]
    columns:
      - {label: False positives, value: sum(false_positives), digits: 0}
      - {label: Reported by healthy members, value: sum(false_positives_at_healthy), digits: 0}
      - {label: Trials with such reports, value: count(false_positives_at_healthy > 0), digits: 0}
    notes:
      - >-
        Healthy members probably report fewer false positives because smaller updates leave more room for refutations. In the
        rest of the sweep, most of their false positives come from blocks of at least 16 s.
values:
  - {id: fp, value: 'sum(where(false_positives, {config: swim}))', digits: 0}
  - {id: at-healthy, value: 'sum(where(false_positives_at_healthy, {config: swim}))', digits: 0}
claims:
  - id: halves
    statement: SWIM's healthy members report at most half as many false positives with 106 bytes as with 150
    location: our expectation
    known: expected
    published: 5.625
    measured: 'mean(where(false_positives_at_healthy, {config: swim}))'
    kind: at_most
    unit: events

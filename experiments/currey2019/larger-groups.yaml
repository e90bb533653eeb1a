id: currey2019/larger-groups
version: 1
title: Detection delay caused by slow members, by cluster size
source: {paper: currey2019, section: on tuning Lifeguard}
question: Do slow members delay detection less in a larger cluster?
method: |
  The talk says that slow members affect detection less in larger clusters. We repeat currey2019/graceful with three slow
  members in clusters of 10 and 40.
worlds: [simulation]
system: {protocol: swim, preset: lan}
network: {latency: {uniform: [200us, 800us]}}
faults:
  - {at: 10s, slow: {members: 3, blocked: 8s, normal: 100ms, for: 60s}}
  - {at: {uniform: [28s, 29s]}, crash: {members: 1}}
run: {warmup: 5s, duration: 60s, stop_when: detected}
sweep:
  members: [10, 40]
  slow:
    - {name: none, label: none slow, style: level-1, set: {faults.0.slow.blocked: 1ms}}
    - {name: three, label: three slow, style: level-5}
trials: {smoke: 5, standard: 100, full: 3000}
measure: [first_detection]
tables:
  - name: larger-groups
    title: First failed probe of a crashed member
    rows: [members]
    columns:
      - {label: None slow, value: 'mean(where(first_detection, {slow: none}))', unit: periods, digits: 2, interval: true}
      - {label: Three slow, value: 'mean(where(first_detection, {slow: three}))', unit: periods, digits: 2, interval: true}
      - {label: Later by, value: '100 * (mean(where(first_detection, {slow: three})) / mean(where(first_detection, {slow: none})) - 1)', unit: '%', digits: 0, interval: true}
values:
  - {id: later, value: '100 * (mean(by(where(first_detection, {slow: three}), "members")) / mean(by(where(first_detection, {slow: none}), "members")) - 1)', unit: "%"}
claims:
  - id: gets-better
    statement: Three slow members delay detection less in a cluster of 40 than in one of 10
    location: transcript, on tuning
    published: better as the group grows
    known: read
    measured: >-
      mean(where(first_detection, {members: 40, slow: three})) / mean(where(first_detection, {members: 40, slow: none})) <
      mean(where(first_detection, {members: 10, slow: three})) / mean(where(first_detection, {members: 10, slow: none}))
    kind: order

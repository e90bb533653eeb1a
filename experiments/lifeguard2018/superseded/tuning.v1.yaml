id: lifeguard2018/tuning
version: 1
title: Trading detection latency for false positives with α and β
source: {paper: lifeguard2018, table: VII}
question: How much of Lifeguard's accuracy can be spent on faster detection?
method: |
  SWIM and Lifeguard with α in 2, 4, 5 and β in 2, 4, 6, under a part of the interval experiment's anomalies for the false positives, and under
  one long block for the latency. K stays 3 at every α, as the paper's numbers at α = 2 imply; the deployed code takes K = α − 2. The
  published values are read off HashiCorp's chart, in percent of SWIM with α = 5; the cells of the paper's table VII were not
  obtained. SWIM does not know β; it is run once.
worlds: [simulation]
system: {protocol: swim, preset: deployed, await_fallback: false, count_dead: false, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}, lifeguard: {k_from_alpha: false}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [15s, 16s]}, slow: {members: 16, blocked: 32768ms, normal: 1s, for: 32768ms}}]
run: {duration: 50s}
sweep:
  anomaly:
    - {name: stop, label: one long block}
    - {name: slow16, label: 16 slow, set: {faults.0: {at: 15s, slow: {members: 16, blocked: 32768ms, normal: 64ms, for: 120s}}, run.duration: 135s}}
    - {name: slow16b, label: 16 slow, set: {faults.0: {at: 15s, slow: {members: 16, blocked: 16384ms, normal: 1024ms, for: 120s}}, run.duration: 135s}}
    - {name: slow32, label: 32 slow, set: {faults.0: {at: 15s, slow: {members: 32, blocked: 32768ms, normal: 64ms, for: 120s}}, run.duration: 135s}}
    - {name: slow8, label: 8 slow, set: {faults.0: {at: 15s, slow: {members: 8, blocked: 32768ms, normal: 1024ms, for: 120s}}, run.duration: 135s}}
  setting:
    - {name: swim5, label: "SWIM, α=5", style: swim}
    - {name: l5b6, label: "α=5 β=6", style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l5b4, label: "α=5 β=4", style: lifeguard, set: {system.lifeguard.beta: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l5b2, label: "α=5 β=2", style: lifeguard, set: {system.lifeguard.beta: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l4b6, label: "α=4 β=6", style: lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l4b4, label: "α=4 β=4", style: lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.beta: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l4b2, label: "α=4 β=2", style: lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.beta: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l2b6, label: "α=2 β=6", style: lifeguard, set: {system.suspicion_mult: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l2b4, label: "α=2 β=4", style: lifeguard, set: {system.suspicion_mult: 2, system.lifeguard.beta: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l2b2, label: "α=2 β=2", style: lifeguard, set: {system.suspicion_mult: 2, system.lifeguard.beta: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 6, full: 40}
profiles:
  smoke: {sweep: {anomaly: [stop, slow16], setting: [swim5, l5b6, l4b6, l2b6]}}
measure: [false_positives, false_positives_at_healthy, anomaly_detection, anomaly_dissemination]
tables:
  - name: table7
    title: Latency and false positives in percent of SWIM with α = 5
    rows: [setting]
    columns:
      - {label: First detection, unit: "%", value: '100 * median(where(anomaly_detection, {anomaly: stop})) / median(baseline(where(anomaly_detection, {anomaly: stop}), {setting: swim5}))', digits: 1, interval: true}
      - {label: Full detection, unit: "%", value: '100 * median(where(anomaly_dissemination, {anomaly: stop})) / median(baseline(where(anomaly_dissemination, {anomaly: stop}), {setting: swim5}))', digits: 1, interval: true}
      - {label: "Full, published", unit: "%", published: [[swim5, 100], [l5b6, 100.1], [l4b6, 84.3], [l2b6, 56.5]], known: digitised, digits: 1}
      - {label: FP, unit: "%", value: '100 * sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32]})) / sum(baseline(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32]}), {setting: swim5}))', digits: 2, interval: true}
      - {label: "FP, published", unit: "%", published: [[swim5, 100], [l5b6, 1.6], [l4b6, 4.5], [l2b6, 13.4]], known: digitised, digits: 1}
claims:
  - id: latency-5
    statement: With α = 5, Lifeguard's median full detection latency is SWIM's
    location: HashiCorp's chart
    published: 100.1
    known: digitised
    measured: '100 * median(where(anomaly_dissemination, {anomaly: stop, setting: l5b6})) / median(where(anomaly_dissemination, {anomaly: stop, setting: swim5}))'
    kind: absolute
    tolerance: 3
    unit: "% of SWIM"
  - id: latency-4
    statement: With α = 4 it is 84.3 % of SWIM's at 5
    location: HashiCorp's chart
    published: 84.3
    known: digitised
    measured: '100 * median(where(anomaly_dissemination, {anomaly: stop, setting: l4b6})) / median(where(anomaly_dissemination, {anomaly: stop, setting: swim5}))'
    kind: absolute
    tolerance: 4
    unit: "% of SWIM"
  - id: latency-2
    statement: With α = 2 it is 56.5 %
    location: HashiCorp's chart
    published: 56.5
    known: digitised
    measured: '100 * median(where(anomaly_dissemination, {anomaly: stop, setting: l2b6})) / median(where(anomaly_dissemination, {anomaly: stop, setting: swim5}))'
    kind: absolute
    tolerance: 6
    unit: "% of SWIM"
  - id: fp-5
    statement: With α = 5, Lifeguard has 1.6 % of SWIM's false positives
    location: HashiCorp's chart
    published: 1.6
    known: digitised
    measured: '100 * sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: l5b6})) / sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: swim5}))'
    kind: range
    tolerance: [0, 4]
    unit: "% of SWIM"
  - id: fp-4
    statement: With α = 4, 4.5 %
    location: HashiCorp's chart
    published: 4.5
    known: digitised
    measured: '100 * sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: l4b6})) / sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: swim5}))'
    kind: range
    tolerance: [0, 9]
    unit: "% of SWIM"
  - id: fp-2
    statement: With α = 2, 13.4 %
    location: HashiCorp's chart
    published: 13.4
    known: digitised
    measured: '100 * sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: l2b6})) / sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: swim5}))'
    kind: range
    tolerance: [0, 25]
    unit: "% of SWIM"
    finding: >-
      At α = 2 and β = 6 the longest time-out is 25 s, shorter than three of the four anomalies of this experiment,
      which were chosen for blocks long enough to matter at α = 5. The published share is over a grid with shorter
      blocks too.
  - id: fp-order
    statement: False positives rise as α falls
    location: HashiCorp's chart
    published: 1.6 < 4.5 < 13.4
    known: digitised
    measured: '[sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: l5b6})), sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: l4b6})), sum(where(false_positives, {anomaly: [slow8, slow16, slow16b, slow32], setting: l2b6}))]'
    kind: order
    order: rising
    unit: events

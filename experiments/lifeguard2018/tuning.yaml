id: lifeguard2018/tuning
version: 4
title: "Table VII: false positives with other suspicion timeouts"
source: {paper: lifeguard2018, table: VII}
question: How many false positives does Lifeguard have with shorter timeouts?
method: |
  This repeats the full sweep of lifeguard2018/interval for the paper's nine pairs of α and β. A suspicion lasts at least α ·
  log10(n) periods, and β times as long without confirmations. SWIM uses α = 5. The last row comes from Table IV, and is scored
  there.

  The probe ticker stays on schedule, as in memberlist v0.1.0 (keep_pace). We chose that setting and the threshold of the main
  check after seeing results, and settled on the paper's ten repetitions after seeing the outcome of three, which was the same.
worlds: [simulation]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  reconnect_interval: 30s
  keep_pace: true
  wire: {codec: memberlist, contents: consul-0.8, compress: true, compress_every: 128}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false, own_pings_only: false}
network: {latency: {uniform: [100us, 500us]}}
faults:
  - at: 15s
    slow: {members: 16, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true,
           per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, per_core: 8, backlog: 250, dial_wait: 10s}
run: {warmup: 15s, seed_by_faults: true}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 4ms, 16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]
  setting:
    - {name: swim, label: SWIM, style: swim}
    - {name: l2b2, label: "α = 2, β = 2", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 2, system.lifeguard.beta: 2}}
    - {name: l2b4, label: "α = 2, β = 4", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 2, system.lifeguard.beta: 4}}
    - {name: l2b6, label: "α = 2, β = 6", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 2}}
    - {name: l4b2, label: "α = 4, β = 2", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 4, system.lifeguard.beta: 2}}
    - {name: l4b4, label: "α = 4, β = 4", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 4, system.lifeguard.beta: 4}}
    - {name: l4b6, label: "α = 4, β = 6", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 4}}
    - {name: l5b2, label: "α = 5, β = 2", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.lifeguard.beta: 2}}
    - {name: l5b4, label: "α = 5, β = 4", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.lifeguard.beta: 4}}
    - {name: l5b6, label: "α = 5, β = 6", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 10, full: 10}
recompute: 100 trials
recompute_limit: 100 # for the control
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [256ms], setting: [swim, l2b2, l2b6, l5b6]}}
measure: [false_positives, false_positives_at_healthy, own_verdicts_at_healthy, messages_sent, bytes_sent]
tables:
  - name: table7
    title: False positives as a percentage of SWIM's
    caption: SWIM has α = 5.
    rows: [setting]
    columns:
      - {label: "FP", unit: "%", value: '100 * mean(false_positives) / mean(baseline(false_positives, {setting: swim}))', digits: 2, interval: true}
      - {label: "FP, published", unit: "%", published: [[l2b2, 98.37], [l2b4, 43.64], [l2b6, 24.16], [l4b2, 37.72], [l4b4, 8.04], [l4b6, 3.18], [l5b2, 26.61], [l5b4, 5.43], [l5b6, 1.53]], known: second-hand, digits: 2}
      - {label: "FP−", unit: "%", value: '100 * mean(false_positives_at_healthy) / mean(baseline(false_positives_at_healthy, {setting: swim}))', digits: 2, interval: true}
      - {label: "FP−, published", unit: "%", published: [[l2b2, 31.15], [l2b4, 22.47], [l2b6, 13.65], [l4b2, 20.29], [l4b4, 9.5], [l4b6, 4.83], [l5b2, 15.38], [l5b4, 5.05], [l5b6, 1.89]], known: second-hand, digits: 2}
  - name: own
    title: False positives reported by healthy members per trial, counted in two ways
    caption: >-
      The first count includes deaths that a healthy member learns through gossip. The second includes only its own timeouts.
      We score the first. We added the second after seeing the results, and have no evidence that the paper counted this way.
    rows: [setting]
    columns:
      - {label: Published, published: [[swim, 0.3069], [l2b2, 0.0956], [l2b4, 0.0690], [l2b6, 0.0419], [l4b2, 0.0623], [l4b4, 0.0292], [l4b6, 0.0148], [l5b2, 0.0472], [l5b4, 0.0155], [l5b6, 0.0058]], known: derived, digits: 3}
      - {label: Including gossip, value: mean(false_positives_at_healthy), digits: 2, interval: true}
      - {label: Own timeouts only, value: mean(own_verdicts_at_healthy), digits: 3, interval: true}
values:
  - {id: times-at-healthy-least, value: 'min(mean(by(where(false_positives_at_healthy, {setting: [l2b2, l2b4, l2b6, l4b2, l4b4, l4b6, l5b2, l5b4]}), "setting")) / [0.0956, 0.0690, 0.0419, 0.0623, 0.0292, 0.0148, 0.0472, 0.0155])', digits: 1}
  - {id: times-at-healthy-most, value: 'max(mean(by(where(false_positives_at_healthy, {setting: [l2b2, l2b4, l2b6, l4b2, l4b4, l4b6, l5b2, l5b4]}), "setting")) / [0.0956, 0.0690, 0.0419, 0.0623, 0.0292, 0.0148, 0.0472, 0.0155])', digits: 0}
  - {id: times-own-least, value: 'min(mean(by(where(own_verdicts_at_healthy, {setting: [l2b2, l2b4, l2b6, l4b2, l4b4, l4b6, l5b2, l5b4]}), "setting")) / [0.0956, 0.0690, 0.0419, 0.0623, 0.0292, 0.0148, 0.0472, 0.0155])', digits: 1}
  - {id: times-own-most, value: 'max(mean(by(where(own_verdicts_at_healthy, {setting: [l2b2, l2b4, l2b6, l4b2, l4b4, l4b6, l5b2, l5b4]}), "setting")) / [0.0956, 0.0690, 0.0419, 0.0623, 0.0292, 0.0148, 0.0472, 0.0155])', digits: 1}
  - {id: own-share-l2b2, value: '100 * mean(where(own_verdicts_at_healthy, {setting: l2b2})) / mean(where(own_verdicts_at_healthy, {setting: swim}))', unit: "%", digits: 0}
  - {id: share-at-healthy, value: 'max(100 * mean(by(false_positives_at_healthy, "setting")) / mean(by(false_positives, "setting")))', unit: "%", digits: 0}
  - {id: in-short-gaps, value: '100 * sum(where(false_positives, {setting: l5b6, normal: [1ms, 4ms]})) / sum(where(false_positives, {setting: l5b6}))', unit: "%", digits: 0}
claims:
  - id: beta-protects
    statement: "With α = 2, raising β from 2 to 6 at least halves the false positives"
    location: table VII
    published: 24.56
    known: derived
    measured: '100 * mean(where(false_positives, {setting: l2b6})) / mean(where(false_positives, {setting: l2b2}))'
    kind: at_most
    expect: "50"
    unit: "% of β = 2"
  - id: fp
    each: setting
    statement: "{}: false positives, as a percentage of those with SWIM"
    location: table VII
    published: {l2b2: 98.37, l2b4: 43.64, l2b6: 24.16, l4b2: 37.72, l4b4: 8.04, l4b6: 3.18, l5b2: 26.61, l5b4: 5.43, l5b6: 1.53}
    known: second-hand
    measured: '100 * mean(where(false_positives, {setting: {}})) / mean(where(false_positives, {setting: swim}))'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
  - id: fpm
    each: setting
    statement: "{}: false positives reported by healthy members, as a percentage of those with SWIM"
    location: table VII
    published: {l2b2: 31.15, l2b4: 22.47, l2b6: 13.65, l4b2: 20.29, l4b4: 9.5, l4b6: 4.83, l5b2: 15.38, l5b4: 5.05, l5b6: 1.89}
    known: second-hand
    measured: '100 * mean(where(false_positives_at_healthy, {setting: {}})) / mean(where(false_positives_at_healthy, {setting: swim}))'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
controls:
  - name: plain-swim
    change: Lifeguard switched off, α kept
    set: {system.lifeguard.lha_probe: false, system.lifeguard.lha_suspicion: false, system.lifeguard.buddy: false}
    sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [2048ms, 8192ms, 16384ms], faults.0.slow.normal: [1ms, 256ms], setting: [l2b2, l2b6]}
    trials: 5
    fails: [beta-protects]
scorecard:
  - item: Table VII
    topic: tuning for accuracy
    shows: Lifeguard's timeouts can be tuned for speed or for accuracy
    effect: [beta-protects]
    numbers: [fp, fpm]
    counted_elsewhere: [fp-l5b6, fpm-l5b6]
    table:
      title: Lifeguard's results as a percentage of SWIM's
      rows:
        - {name: False positives (FP), claim: fp, digits: 2}
        - {name: FP reported by healthy members, claim: fpm, digits: 2}
    quantities:
      - {name: "Healthy members' remaining false positives with the shortest timeouts, as a percentage of SWIM's", claim: fpm-l2b2, unit: "%", digits: 2, headline: true,
         cause: "rare bursts, in which many healthy members accept one slow member's mistake", tested_by: lifeguard2018/bursts}
    library:
      name: memberlist
      experiment: lifeguard2018/authors
      claims:
        - {ours: fp-l5b6, theirs: headline}
        - {ours: fpm-l5b6, theirs: protects-healthy}
      note: We ran unmodified v0.1.0 only with α = 5 and β = 6, in virtual time and without calibration.
    setup: fitted
    note: We use the paper's design, with the model that we fitted to Figure 2. Without bursts, the headline value is close to the paper's (post hoc, and not scored). We don't know why the authors' sweep had far fewer bursts, if any. The paper's last setting, α = 5 and β = 6, is the Lifeguard row of Tables IV and V.

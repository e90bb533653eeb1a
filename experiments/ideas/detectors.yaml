id: ideas/detectors
version: 1
extends: ideas/standard@3 # for its scenarios and tuned settings
title: Benchmark suite for failure detectors
source: {paper: ideas}
question: What does a failure detector gain, and what does it cost, next to Lifeguard's default and tuned settings?
method: |
  Every detector runs in 33 failure scenarios, all of which include crashes. Each seed draws its own crash times, fault durations
  and, in most scenarios, affected members. Counts are means per trial over all scenarios, and times pool all crashes. A crash
  that is never removed still counts in the times, with the time until the end of its trial.

  The first 30 scenarios and the 38 tuned settings are defined in standard.yaml. A search found those settings on other seeds,
  and without the last three scenarios. We added these three after seeing that the first 30 missed weaknesses of two detectors.

  To repeat a result on fresh seeds and newly drawn faults, add --set run.seed_offset=N with a number that you haven't used.
run: {seed_offset: 7900}
comparison: null
sweep:
  family:
    # Random crashes never hit a member that another fault targets, so these four are named.
    - name: relapse
      label: "4 of 24 stall, recover, crash"
      set:
        system.members: 24
        run.duration: 450s
        faults:
          - {at: {uniform: [15s, 25s]}, pause: {ids: [3], for: {uniform: [20s, 90s]}}}
          - {at: {uniform: [30s, 40s]}, pause: {ids: [8], for: {uniform: [20s, 90s]}}}
          - {at: {uniform: [45s, 55s]}, pause: {ids: [13], for: {uniform: [20s, 90s]}}}
          - {at: {uniform: [60s, 70s]}, pause: {ids: [18], for: {uniform: [20s, 90s]}}}
          - {at: {uniform: [120s, 135s]}, crash: {ids: [3], overlap: true}}
          - {at: {uniform: [140s, 155s]}, crash: {ids: [8], overlap: true}}
          - {at: {uniform: [160s, 175s]}, crash: {ids: [13], overlap: true}}
          - {at: {uniform: [180s, 195s]}, crash: {ids: [18], overlap: true}}
    # Two members are left, so a suspicion gets at most one confirmation.
    - name: three_of_five
      label: "3 of 5 crash"
      set:
        system.members: 5
        run.duration: 600s
        faults: [{at: {uniform: [30s, 40s]}, crash: {members: 3}}]
    # Twice, a rack's uplink has full queues, so its members answer seconds late or not at all.
    - name: congested_rack
      label: "12 of 48 behind a congested link"
      set:
        system.members: 48
        network.latency: {lognormal: [300us, 0.5]}
        faults:
          - {at: 15s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, delay: {lognormal: [1500ms, 0.8]},
              lose: 40%, for: 45s}}
          - {at: 80s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, delay: {lognormal: [1500ms, 0.8]},
              lose: 40%, for: 45s}}
          - {at: {uniform: [25s, 45s]}, crash: {ids: [44]}}
          - {at: {uniform: [50s, 70s]}, crash: {ids: [37]}}
          - {at: {uniform: [75s, 95s]}, crash: {ids: [47]}}
          - {at: {uniform: [100s, 120s]}, crash: {ids: [40]}}
measure: [unremoved_anywhere, unremoved, healthy_removal_s, false_removals, false_positives_at_healthy, evictions, absence_s, bytes_sent]
tables:
  - name: summary
    title: Summary of the scenarios (lower is better)
    whole: true
    rows: [config]
    except: # the figure and the last table show all tuned settings
      config: [tuned1, tuned2, tuned3, tuned4, tuned5, tuned6, tuned7, tuned9, tuned10, tuned11, tuned12, tuned13, tuned14, tuned15,
        tuned16, refined1, refined3, refined5, refined6, refined7, refined8, challenger1, challenger2, challenger3,
        challenger4, challenger5, challenger6, challenger7, challenger8, challenger9, challenger10, challenger11,
        challenger12, challenger13, challenger14]
    columns:
      - {label: Crashes never removed, value: sum(unremoved_anywhere), digits: 0}
      - {label: Of these by a healthy member, value: sum(unremoved), digits: 0}
      - {label: Median removal, value: median(healthy_removal_s), unit: s, digits: 1, interval: true}
      - {label: Mean removal, value: mean(healthy_removal_s), unit: s, digits: 1}
      - {label: p95 removal, value: 'quantile(healthy_removal_s, 0.95)', unit: s, digits: 0, interval: true}
      - {label: False removals, value: mean(false_removals), digits: 0, interval: true}
      - {label: Evictions, value: mean(evictions), digits: 1, interval: true}
      - {label: Traffic, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
  - name: worst
    title: Each variant's worst scenarios, as differences from Lifeguard's defaults
    caption: A scenario is listed if it is one of the variant's two worst in any column.
    whole: true
    rows: [config, family]
    except:
      config: [lifeguard, witness, tuned1, tuned2, tuned3, tuned4, tuned5, tuned6, tuned7, tuned8, tuned9, tuned10, tuned11, tuned12,
        tuned13, tuned14, tuned15, tuned16, refined1, refined2, refined3, refined4, refined5, refined6, refined7, refined8,
        challenger1, challenger2, challenger3, challenger4, challenger5, challenger6, challenger7, challenger8, challenger9,
        challenger10, challenger11, challenger12, challenger13, challenger14]
    columns:
      - {label: Extra crashes never removed, value: 'sum(unremoved_anywhere) - sum(baseline(unremoved_anywhere, {config: lifeguard}))',
          digits: 0, largest: 2}
      - {label: Extra mean removal time, value: 'mean(healthy_removal_s) - mean(baseline(healthy_removal_s, {config: lifeguard}))',
          unit: s, digits: 0, largest: 2}
      - {label: Extra false removals, value: 'mean(false_removals) - mean(baseline(false_removals, {config: lifeguard}))', digits: 0, largest: 2}
      - {label: Extra evictions, value: 'mean(evictions) - mean(baseline(evictions, {config: lifeguard}))', digits: 0, largest: 2}
  - name: scenarios
    title: Each scenario
    rows: [family, config]
    except:
      config: [tuned1, tuned2, tuned3, tuned4, tuned5, tuned6, tuned7, tuned8, tuned9, tuned10, tuned11, tuned12, tuned13, tuned14,
        tuned15, tuned16, refined1, refined2, refined3, refined4, refined5, refined6, refined7, refined8, challenger1,
        challenger2, challenger3, challenger4, challenger5, challenger6, challenger7, challenger8, challenger9, challenger10,
        challenger11, challenger12, challenger13, challenger14]
    columns:
      - {label: Crashes never removed, value: sum(unremoved_anywhere), digits: 0}
      - {label: Mean removal, value: mean(healthy_removal_s), unit: s, digits: 1}
      - {label: False removals, value: mean(false_removals), digits: 1}
      - {label: Evictions, value: mean(evictions), digits: 1}
      - {label: Absence, value: mean(absence_s), unit: s, digits: 0}
      - {label: Traffic, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
  - name: settings
    title: Summary with every tuned setting
    rows: [config]
    columns:
      - {label: Crashes never removed, value: sum(unremoved_anywhere), digits: 0}
      - {label: Of these by a healthy member, value: sum(unremoved), digits: 0}
      - {label: Mean removal, value: mean(healthy_removal_s), unit: s, digits: 1}
      - {label: False removals, value: mean(false_removals), digits: 0}
      - {label: False positives reported by healthy members, value: mean(false_positives_at_healthy), digits: 2}
      - {label: Evictions, value: mean(evictions), digits: 1}
      - {label: Absence, value: mean(absence_s), unit: s, digits: 0}
      - {label: Traffic, value: mean(bytes_sent) / 1000000, unit: MB, digits: 1}
figures:
  - name: tradeoff
    title: Mistakes against removal time
    kind: tradeoff
    x: mean(healthy_removal_s)
    y: [{label: False removals per trial, value: mean(false_removals)}, {label: Evictions per trial, value: mean(evictions)}]
    series: [config]
    background:
      label: Tuned Lifeguard settings
      frontier: true
      where:
        config: [tuned1, tuned2, tuned3, tuned4, tuned5, tuned6, tuned7, tuned8, tuned9, tuned10, tuned11, tuned12, tuned13, tuned14,
          tuned15, tuned16, refined1, refined2, refined3, refined4, refined5, refined6, refined7, refined8, challenger1,
          challenger2, challenger3, challenger4, challenger5, challenger6, challenger7, challenger8, challenger9, challenger10,
          challenger11, challenger12, challenger13, challenger14]
    x_axis: {label: Mean time to remove a crashed member, unit: s, scale: log}
    y_axis: {scale: log}

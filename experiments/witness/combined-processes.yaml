id: witness/combined-processes
version: 1
title: The combined detector on real processes
source: {paper: witness}
question: On real processes, does the combined detector remove crashed members sooner than memberlist, and evict fewer running ones?
method: |
  Twelve processes run on one machine with LAN settings, and we kill two of them at separate times. In two of the scenarios, we also
  pause two others with SIGSTOP and SIGCONT for 60 s. Stopped members run for about 2 s between pauses of 12 to 24 s, and starved
  members run for about 1 ms every 3 s. Both are within Patience's one-minute limit, and the kernel keeps accepting their TCP
  connections. swimlab's Lifeguard is included to separate the effect of the layers from that of the implementation.

  The machine was otherwise idle. Members use little CPU, so 16 trials ran at once, and the recording includes the load. We
  wrote the claims before running any trial, but had seen one trial of each detector with stopped members before recording.
worlds: [memberlist-mixed]
system:
  protocol: swim
  preset: deployed
  members: 12
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
faults:
  - {at: {uniform: [10s, 20s]}, crash: {ids: [10]}}
  - {at: {uniform: [35s, 45s]}, crash: {ids: [11]}}
run: {warmup: 1s, duration: 80s}
sweep:
  scenario:
    - {name: crashes, label: Crashes only}
    - name: stopped
      label: 2 of 12 stopped
      set: {faults.2: {at: 1s, cpu_exhaustion: {ids: [1, 2], run: {exponential: 2s}, stall: {uniform: [12s, 24s]}, for: 60s}}}
    - name: starved
      label: 2 of 12 starved
      set: {faults.2: {at: 1s, cpu_exhaustion: {ids: [1, 2], run: {exponential: 1ms}, stall: {exponential: 3s}, for: 60s}}}
  detector:
    - {name: memberlist, label: memberlist, style: memberlist}
    - {name: lifeguard, label: swimlab's Lifeguard, style: lifeguard, set: {system.preset: lan}}
    - {name: combined, label: Combined, set: {system.preset: lan, system.layers: [{rollcall: {caution: 60}}, patience]}}
trials: {smoke: 1, standard: 16, full: 16}
measure: [unremoved_anywhere, healthy_removal_s, false_removals, evictions]
tables:
  - name: processes
    title: Real processes, some of which are killed
    caption: Of twelve processes, two are killed.
    whole: true
    columns:
      - {label: Never removed, value: sum(unremoved_anywhere), unit: crashes, digits: 0}
      - {label: Median removal time, value: median(healthy_removal_s), unit: s, digits: 1, interval: true}
      - {label: Longest, value: max(healthy_removal_s), unit: s, digits: 1}
      - {label: False removals, value: mean(false_removals), digits: 1}
      - {label: Evictions, value: mean(evictions), digits: 1, interval: true}
values: # lists in the order of the detectors
  - {id: removal-crashes, value: 'median(by(where(healthy_removal_s, {scenario: crashes}), "detector"))', digits: 1}
  - {id: removal-stopped, value: 'median(by(where(healthy_removal_s, {scenario: stopped}), "detector"))', digits: 1}
  - {id: removal-starved, value: 'median(by(where(healthy_removal_s, {scenario: starved}), "detector"))', digits: 1}
  - {id: evictions-crashes, value: 'mean(by(where(evictions, {scenario: crashes}), "detector"))', digits: 1}
  - {id: evictions-stopped, value: 'mean(by(where(evictions, {scenario: stopped}), "detector"))', digits: 1}
  - {id: evictions-starved, value: 'mean(by(where(evictions, {scenario: starved}), "detector"))', digits: 1}
  - {id: unremoved, value: 'sum(by(unremoved_anywhere, "detector"))', digits: 0}
claims:
  - id: sooner
    each: scenario
    statement: "{}: the combined detector's median removal time is at most half of memberlist's"
    location: our aim
    known: expected
    published: {crashes: 50, stopped: 50, starved: 50}
    measured: >
      100 * median(where(healthy_removal_s, {scenario: {}, detector: combined}))
      / median(where(healthy_removal_s, {scenario: {}, detector: memberlist}))
    kind: at_most
    unit: "% of memberlist"
  - id: fewer
    each: scenario
    statement: "{}: the combined detector has at most half of memberlist's evictions"
    location: our aim
    known: expected
    published: {stopped: 50, starved: 50}
    measured: '100 * mean(where(evictions, {scenario: {}, detector: combined})) / mean(where(evictions, {scenario: {}, detector: memberlist}))'
    kind: at_most
    unit: "% of memberlist"

version: 1
title: Members that pause intermittently
source: {paper: hashicorp-memberlist, section: "state.go, probeNode"}
question: Do CPU throttling, garbage collection, or a sleeping laptop make members flap?
method: |
  Four members run for an hour in three scenarios. In the first, each has a 10% CPU quota (a Kubernetes limit of 100m). In the
  second, each has the garbage collection pauses of a Java process with a nearly full heap. In the third, one is a laptop that
  sleeps for ten minutes.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 4}
network: {latency: {uniform: [200us, 1ms]}}
faults:
  - {at: 60s, cpu_exhaustion: {fraction: 100%, preset: cpu_quota, for: 3600s}}
run: {warmup: 60s, duration: 3720s}
sweep:
  cause:
    - {name: quota, label: CPU quota}
    - {name: garbage, label: garbage collection, set: {faults.0.cpu_exhaustion.preset: garbage_collection}}
    - {name: laptop, label: one sleeping laptop, set: {faults.0: {at: 600s, pause: {members: 1, for: 600s, suspend: true}}}}
trials: {smoke: 1, standard: 10, full: 100}
measure: [flaps, off_lists, false_positives, refutations]
tables:
  - name: pauses
    title: Throttled and paused members
    caption: Four members run for an hour.
    columns:
      - {label: Flaps, value: mean(flaps), digits: 1}
      - {label: Time missing from lists, value: 100 * mean(off_lists), unit: "%", digits: 1}
      - {label: Refutations, value: mean(refutations), digits: 1}
      - {label: False positives, value: mean(false_positives), digits: 1}
values:
  - {id: off-lists, value: '100 * mean(where(off_lists, {cause: garbage}))', unit: "%"}

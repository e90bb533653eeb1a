id: swim2002/load-under-failure
version: 1
title: Message load when members have failed
source: {paper: swim2002, section: 3.1}
question: How many extra messages do failed members and lost packets cause?
method: |
  Only the failure detector runs, in a cluster of 64 with random ping targets, and suspects stay on the list. A fraction of the
  members has crashed.

  A running member sends one ping per period, an ack for each ping that it receives, and k ping-reqs when its target does not
  answer. Each running indirect prober then pings the target. With a fraction u of the cluster up, a member sends 1 + u +
  (1-u)k(1+u) messages per period.

  The simulator also counts all messages that one probe causes in the cluster, with and without packet loss.
worlds: [simulation]
system: {protocol: swim, preset: paper, members: 64, selection: random, dissemination: none, suspicion_mult: 100}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 1s, crash: {fraction: 0}}]
run: {warmup: 5s, duration: 85s}
sweep:
  faults.0.crash.fraction: [0, 0.1, 0.25, 0.5]
  ping_req_members: [1, 3]
  network.loss: [0, 0.1]
trials: {smoke: 1, standard: 50, full: 400}
measure: [sent_mean, messages_per_probe, messages_per_probe_max]
figures:
  - name: load-under-failure
    title: Messages per running member when others are down
    caption: k is the number of indirect probers, and u is the fraction of members that are up. The dashed lines show the formula.
    x: fraction
    y: [sent_mean]
    series: [ping_req_members]
    levels: {ping_req_members: "k = {}"}
    where: {loss: 0}
    statistic: mean
    show: [interval]
    x_axis: {label: Fraction of members down, min: 0, max: 0.55}
    y_axis: {label: Messages sent, unit: per running member and period, min: 0}
    reference: [{label: "1+u+(1−u)k(1+u)", y: "1 + (1-x) + x*ping_req_members*(2-x)", for: ping_req_members}]
claims:
  - id: quiet
    statement: Without failures, a member sends one ping and one ack per period
    location: section 3.1
    published: 2
    known: analytic
    measured: 'mean(where(sent_mean, {fraction: 0, ping_req_members: 1, loss: 0}))'
    kind: relative
    tolerance: 1%
    unit: messages
  - id: half-crashed
    statement: With half of the cluster down and three indirect probers, a running member sends 1 + u + (1-u)k(1+u) = 3.75 messages per period
    location: derived from section 3.1
    published: 3.75
    known: expected
    measured: 'mean(where(sent_mean, {fraction: 0.5, ping_req_members: 3, loss: 0}))'
    kind: relative
    tolerance: 3%
    unit: messages
  - id: bound
    statement: With three indirect probers, one probe causes at most 2 + 4k = 14 messages in the whole cluster
    location: section 3.1
    known: analytic
    expect: probe_messages(3)
    measured: 'max(where(messages_per_probe_max, {ping_req_members: 3}))'
    kind: at_most
    unit: messages

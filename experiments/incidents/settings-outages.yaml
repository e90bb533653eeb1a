version: 1
title: Six changes to the LAN defaults, under outages of 1 to 400 s
source: {paper: hashicorp-memberlist, section: "config.go, DefaultLANConfig"}
question: Is any common change to memberlist's settings clearly worse than the defaults when one host loses its network?
method: |
  One member is cut off, for times from half of the shortest suspicion timeout of any setting (2 s) to almost three times the
  longest (144 s). In half of the cases, another member crashed a minute earlier. Members reconnect as in Serf.

  We count the trials in which a healthy member marks another healthy member dead, and those in which any member does. A setting
  is clearly worse if, in any one case, either percentage is at least 25 points above that of the defaults in the full profile,
  and the 95% confidence interval of that difference lies above 10 points on fresh seeds. The standard profile is only a sample.
  Slower detection of a crash, and faster removal of the affected member, are known costs that the rule leaves out.

  incidents/settings-harm has the fresh seeds. After seeing results, we chose the numbers of trials in the standard profiles,
  and added the runs with --set members=5,9 for the retransmit multiplier, and with --set preset=lan,witness,patient for our
  extensions. Neither run has a case that is clearly worse.
worlds: [simulation, memberlist]
system: {protocol: swim, preset: memberlist, reconnect_interval: 30s}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [60s, 76s]}, partition: {members: 1, for: 1s}}]
run: {duration: 170s, seed_offset: 76000}
sweep:
  members: [6, 16]
  down:
    - {name: none, label: all running}
    - {name: one, label: one down, set: {faults.1: {at: 1s, crash: {members: 1}}}}
  length:
    - {name: for1, label: 1 s, set: {faults.0.partition.for: 1s, run.duration: 171s}}
    - {name: for3, label: 3 s, set: {faults.0.partition.for: 3s, run.duration: 173s}}
    - {name: for6, label: 6 s, set: {faults.0.partition.for: 6s, run.duration: 176s}}
    - {name: for12, label: 12 s, set: {faults.0.partition.for: 12s, run.duration: 182s}}
    - {name: for24, label: 24 s, set: {faults.0.partition.for: 24s, run.duration: 194s}}
    - {name: for36, label: 36 s, set: {faults.0.partition.for: 36s, run.duration: 206s}}
    - {name: for60, label: 60 s, set: {faults.0.partition.for: 60s, run.duration: 230s}}
    - {name: for130, label: 130 s, set: {faults.0.partition.for: 130s, run.duration: 300s}}
    - {name: for400, label: 400 s, set: {faults.0.partition.for: 400s, run.duration: 570s}}
  setting:
    - {name: defaults, label: Defaults}
    - {name: retransmit, label: RetransmitMult 6, set: {system.retransmit_mult: 6}}
    - {name: indirect, label: IndirectChecks 8, set: {system.ping_req_members: 8}}
    - {name: suspicion, label: SuspicionMult 6, set: {system.suspicion_mult: 6}}
    - {name: beta, label: SuspicionMaxTimeoutMult 30, set: {system.lifeguard.beta: 30}}
    - {name: half, label: ProbeInterval 500 ms, set: {system.protocol_period: 500ms, system.ping_timeout: 250ms}}
    - {name: tombstones, label: GossipToTheDeadTime 10 minutes, set: {system.gossip_to_the_dead: 600s, system.reclaim_after: 30s}}
trials: {smoke: 1, standard: 10, full: 30}
profiles:
  smoke: {sweep: {members: [6], length: [for3]}}
  standard: {sweep: {members: [6]}}
measure: [false_positives_at_healthy, false_positives]
tables:
  - name: false-positives
    title: Trials in which a healthy member is marked dead
    rows: [members, down, length, setting]
    columns:
      - {label: By a healthy member, value: 100 * fraction(false_positives_at_healthy > 0), unit: "%", digits: 0, interval: true}
      - {label: By any member, value: 100 * fraction(false_positives > 0), unit: "%", digits: 0, interval: true}

id: ideas/detectors
version: 1
title: Benchmark suite for failure detectors
source: {paper: ideas}
question: What does a failure detector gain, and what does it cost, next to Lifeguard's default and tuned settings?
method: |
  Every detector runs in 33 failure scenarios, all of which include crashes. Each seed draws its own crash times, fault durations
  and, in most scenarios, affected members. Counts are means per trial over all scenarios, and times pool all crashes. A crash
  that is never removed still counts in the times, with the time until the end of its trial.

  The first 18 scenarios are adapted from witness/held-out. The next six are modeled on reported outages, with parameters that we
  chose. Five more have members that stall repeatedly, and in the next one a small cluster loses its majority. Packet loss also
  affects TCP. A search found the 38 tuned settings on other seeds, and without the last three scenarios. We added these three
  after seeing that the first 30 missed weaknesses of two detectors.

  To repeat a result on fresh seeds and newly drawn faults, add --set run.seed_offset=N with a number that you haven't used.
worlds: [simulation, loopback]
system: {protocol: swim, preset: lan, members: 64, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150}}
network: {latency: {uniform: [100us, 500us]}, loss_harms_streams: true}
faults:
  - {at: {uniform: [16s, 27s]}, crash: {members: 1}}
  - {at: {uniform: [28s, 39s]}, crash: {members: 1}}
  - {at: {uniform: [40s, 51s]}, crash: {members: 1}}
  - {at: {uniform: [52s, 63s]}, crash: {members: 1}}
  - {at: {uniform: [64s, 75s]}, crash: {members: 1}}
  - {at: {uniform: [76s, 87s]}, crash: {members: 1}}
  - {at: {uniform: [88s, 99s]}, crash: {members: 1}}
  - {at: {uniform: [100s, 111s]}, crash: {members: 1}}
  - {at: {uniform: [112s, 123s]}, crash: {members: 1}}
  - {at: {uniform: [124s, 135s]}, crash: {members: 1}}
run: {warmup: 15s, duration: 300s, seed_by_faults: true, seed_offset: 7900}
sweep:
  family:
    - name: blocked
      label: "14 of 53 blocked"
      set:
        system.members: 53
        faults.10: {at: 15s, slow: {members: 14, blocked: 28s, normal: 33ms, per_message: 80us, per_update: 4us, per_send: 70us,
          send_first: true, streams_apart: true, backlog: 250, for: {uniform: [60s, 200s]}}}
    - name: blocked_lossy
      label: "19 of 86 blocked, with loss"
      set:
        system.members: 86
        network.loss: 11%
        faults.10: {at: 15s, slow: {members: 19, blocked: 33s, normal: 237ms, per_message: 80us, per_update: 4us, per_send: 70us,
          send_first: true, streams_apart: true, backlog: 250, for: {uniform: [60s, 200s]}}}
    - name: throttled
      label: "14 of 68 throttled"
      set:
        system.members: 68
        faults.10: {at: 15s, cpu_exhaustion: {members: 14, run: 5ms, stall: 433ms,
          per_message: 1685us, backlog: 256, for: {uniform: [60s, 200s]}}}
    - name: collecting
      label: "15 of 88 hardly ever run"
      set:
        system.members: 88
        faults.10: {at: 15s, cpu_exhaustion: {members: 15, run: {exponential: 22ms}, stall: {uniform: [26s, 52s]},
          per_message: 300us, backlog: 256, for: {uniform: [60s, 200s]}}}
    - name: paused
      label: "8 of 82 paused once"
      set:
        system.members: 82
        faults.10: {at: 39s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
        faults.11: {at: 53s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
        faults.12: {at: 67s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
        faults.13: {at: 56s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
        faults.14: {at: 61s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
        faults.15: {at: 38s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
        faults.16: {at: 17s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
        faults.17: {at: 53s, pause: {members: 1, for: {uniform: [10s, 60s]}}}
    - name: fast_clocks
      label: "5 of 68 have fast clocks"
      set:
        system.members: 68
        faults.10: {at: 15s, clock: {members: 5, speed: 4, for: {uniform: [60s, 200s]}}}
    - name: delayed
      label: "7 of 64 send late"
      set:
        system.members: 64
        faults.10: {at: 15s, rule: {from: {members: 7}, delay: {uniform: [13s, 26s]}, for: {uniform: [60s, 200s]}}}
    - name: lossy_senders
      label: "2 of 58 lose what they send"
      set:
        system.members: 58
        faults.10: {at: 15s, rule: {from: {members: 2}, lose: 71%, for: {uniform: [60s, 200s]}}}
    - name: one_way
      label: "9 of 65 hear nothing"
      set:
        system.members: 65
        faults.10: {at: 15s, rule: {to: {members: 9}, block: everything, for: {uniform: [60s, 200s]}}}
    - name: firewall
      label: "5 of 76 have TCP only"
      set:
        system.members: 76
        faults.10: {at: 15s, rule: {from: {members: 5}, both_ways: true, block: datagrams, for: {uniform: [60s, 200s]}}}
    - name: rack
      label: "7 of 48 cut off"
      set:
        system.members: 48
        faults.10: {at: 15s, partition: {members: 7, for: {uniform: [30s, 150s]}}}
    - name: rack_duplicates
      label: "6 of 66 cut off, with duplicates"
      set:
        system.members: 66
        network.duplicate: 33%
        faults.10: {at: 15s, partition: {members: 6, for: {uniform: [30s, 150s]}}}
    - name: flapping
      label: "11 of 70 cut off repeatedly"
      set:
        system.members: 70
        faults.10: {at: 15s, partition: {ids: [0, 1, 7, 8, 14, 20, 31, 48, 57, 59, 67], for: {uniform: [25s, 46s]}}}
        faults.11: {at: 62s, partition: {ids: [0, 1, 7, 8, 14, 20, 31, 48, 57, 59, 67], for: {uniform: [15s, 30s]}}}
        faults.12: {at: 93s, partition: {ids: [0, 1, 7, 8, 14, 20, 31, 48, 57, 59, 67], for: {uniform: [20s, 60s]}}}
    - name: lossy_links
      label: "42% of links are lossy"
      set:
        system.members: 53
        faults.10: {at: 15s, rule: {links: 42%, lose: 61%, for: {uniform: [60s, 200s]}}}
    - name: heavy_loss
      label: "46% loss everywhere"
      set:
        system.members: 95
        faults.10: {at: 15s, rule: {lose: 46%, for: {uniform: [60s, 200s]}}}
    - name: long_cut
      label: "26 of 67 cut off for minutes"
      set:
        system.members: 67
        run.duration: 400s
        faults.10: {at: 15s, partition: {members: 26, for: {uniform: [120s, 300s]}}}
    - name: most_blocked
      label: "35 of 59 blocked"
      set:
        system.members: 59
        faults.10: {at: 15s, slow: {members: 35, blocked: 24s, normal: 37ms, per_message: 80us, per_update: 4us, per_send: 70us,
          send_first: true, streams_apart: true, backlog: 250, for: {uniform: [60s, 200s]}}}
    - name: most_crash
      label: "38 of 48 crash at once"
      set:
        system.members: 48
        run.duration: 900s
        faults: [{at: 15s, crash: {members: 38}}]
    # One member reaches both sides of a partition. After Alquraan et al. (OSDI 2018) and Cloudflare's outage of 2 November 2020.
    - name: bridge
      label: "a partition that one member bridges"
      set:
        system.members: null
        network.sites: [{name: left, members: 16}, {name: right, members: 28}, {name: bridge, members: 1}]
        faults:
          - {at: 15s, rule: {from: {site: left}, to: {site: right}, both_ways: true, block: everything, for: {uniform: [60s, 200s]}}}
          - {at: {uniform: [30s, 45s]}, crash: {ids: [20]}}
          - {at: {uniform: [55s, 70s]}, crash: {ids: [25]}}
          - {at: {uniform: [80s, 95s]}, crash: {ids: [30]}}
          - {at: {uniform: [105s, 120s]}, crash: {ids: [35]}}
    # A tunnel drops large datagrams and all TCP, while restarts keep updates flowing. After Consul's issue 1212.
    - name: mtu
      label: "12 of 48 lose large packets"
      set:
        system.members: 48
        faults:
          - {at: 15s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, block: datagrams, larger_than: 400,
              for: {uniform: [60s, 200s]}}}
          - {at: 15s, rule: {from: {ids: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}, both_ways: true, block: connections, for: {uniform: [60s, 200s]}}}
          - {at: 20s, restart: {ids: [12, 13], down: 1s, same_name: true}}
          - {at: 32s, restart: {ids: [14, 15], down: 1s, same_name: true}}
          - {at: 44s, restart: {ids: [16, 17], down: 1s, same_name: true}}
          - {at: 56s, restart: {ids: [18, 19], down: 1s, same_name: true}}
          - {at: 68s, restart: {ids: [20, 21], down: 1s, same_name: true}}
          - {at: 80s, restart: {ids: [22, 23], down: 1s, same_name: true}}
          - {at: 92s, restart: {ids: [24, 25], down: 1s, same_name: true}}
          - {at: 104s, restart: {ids: [26, 27], down: 1s, same_name: true}}
          - {at: 116s, restart: {ids: [28, 29], down: 1s, same_name: true}}
          - {at: {uniform: [30s, 45s]}, crash: {ids: [40]}}
          - {at: {uniform: [55s, 70s]}, crash: {ids: [41]}}
          - {at: {uniform: [80s, 95s]}, crash: {ids: [42]}}
          - {at: {uniform: [105s, 120s]}, crash: {ids: [43]}}
    # Members join during packet loss, while six founders are short of CPU. After Slack's outage of 4 January 2021.
    - name: scale_out
      label: "48 join 24 during loss"
      set:
        system.members: 24
        faults:
          - {at: 15s, rule: {lose: 25%, for: {uniform: [60s, 200s]}}}
          - {at: 15s, cpu_exhaustion: {members: 6, run: {exponential: 30ms}, stall: {exponential: 6s}, per_message: 500us,
              backlog: 256, for: {uniform: [60s, 200s]}}}
          - {at: 30s, join: {members: 48, every: 500ms, via: random}}
          - {at: {uniform: [40s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [65s, 80s]}, crash: {members: 1}}
          - {at: {uniform: [90s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [115s, 130s]}, crash: {members: 1}}
    # A network card drops all that comes in. After Bailis and Kingsbury, The Network is Reliable (2014).
    - name: small
      label: "1 of 5 hears nothing"
      set:
        system.members: 5
        faults:
          - {at: {uniform: [15s, 20s]}, rule: {to: {ids: [0]}, block: everything, for: {uniform: [20s, 80s]}}}
          - {at: {uniform: [110s, 115s]}, rule: {to: {ids: [0]}, block: everything, for: {uniform: [20s, 80s]}}}
          - {at: {uniform: [120s, 135s]}, crash: {ids: [1]}}
    # A power failure overloads the survivors. After Gunawi et al., Fail-Slow at Scale (FAST 2018).
    - name: two_faults
      label: "mass crash, then overload"
      set:
        system.members: 60
        faults:
          - {at: 20s, crash: {members: 20}}
          - {at: 23s, cpu_exhaustion: {members: 14, run: {exponential: 100ms}, stall: {uniform: [2s, 20s]}, per_message: 1ms,
              backlog: 256, for: {uniform: [60s, 200s]}}}
          - {at: 30s, rule: {from: {members: 3}, both_ways: true, lose: 80%, for: {uniform: [60s, 200s]}}}
          - {at: {uniform: [60s, 75s]}, crash: {members: 1}}
          - {at: {uniform: [100s, 115s]}, crash: {members: 1}}
    # A region loses its uplink. After GitHub's outage of 21 October 2018. All sites are 70 ms apart, one way, so no dataset is needed.
    - name: wan
      label: "1 of 5 regions cut off"
      set:
        system.members: null
        network.sites: [{name: a, members: 5}, {name: b, members: 5}, {name: c, members: 5}, {name: d, members: 5}, {name: e, members: 5}]
        network.between_sites: 70ms
        network.loss: 1%
        run.duration: 600s
        faults:
          - {at: 30s, partition: {site: a, for: {uniform: [20s, 60s]}}}
          - {at: 120s, rule: {from: {site: a}, both_ways: true, lose: 60%, for: {uniform: [60s, 150s]}}}
          - {at: 270s, partition: {site: a, for: {uniform: [60s, 240s]}}}
          - {at: {uniform: [35s, 50s]}, crash: {ids: [6]}}
          - {at: {uniform: [150s, 165s]}, crash: {ids: [11]}}
          - {at: {uniform: [290s, 305s]}, crash: {ids: [16]}}
          - {at: {uniform: [380s, 395s]}, crash: {ids: [21]}}
    # Members stall, and run normally in between.
    - name: collections
      label: "5 of 40 collect garbage"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, cpu_exhaustion: {members: 5, preset: garbage_collection, per_message: 100us, backlog: 256, for: {uniform: [200s, 360s]}}}
    - name: swapping
      label: "6 of 40 swap"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        network.loss: 3%
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, cpu_exhaustion: {members: 6, run: {exponential: 8s}, stall: {lognormal: [20s, 0.8]}, per_message: 2ms,
              backlog: 128, for: {uniform: [200s, 360s]}}}
    - name: blocked_by_turns
      label: "6 of 40 blocked repeatedly"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, slow: {members: 6, blocked: 25s, normal: 4s, per_message: 80us, backlog: 250, for: {uniform: [200s, 360s]}}}
    - name: frozen
      label: "4 of 40 machines freeze"
      set:
        system.members: 40
        network.latency: {lognormal: [300us, 0.5]}
        run.duration: 450s
        network.hosts.stall: machine
        faults:
          - {at: {uniform: [25s, 55s]}, crash: {members: 1}}
          - {at: {uniform: [75s, 105s]}, crash: {members: 1}}
          - {at: {uniform: [125s, 155s]}, crash: {members: 1}}
          - {at: {uniform: [175s, 205s]}, crash: {members: 1}}
          - {at: 15s, cpu_exhaustion: {members: 4, run: {uniform: [10s, 50s]}, stall: {uniform: [10s, 40s]}, per_message: 100us,
              backlog: 1, for: {uniform: [200s, 360s]}}}
    # A detector that decides quickly removes these members over and over.
    - name: short_stalls
      label: "6 of 48 stall for 2 to 5 s"
      set:
        system.members: 48
        faults.10: {at: 15s, cpu_exhaustion: {members: 6, run: {exponential: 10s}, stall: {uniform: [2s, 5s]}, per_message: 100us,
          backlog: 256, for: {uniform: [60s, 200s]}}}
    # A detector that relies on other members has nobody left to ask.
    - name: lost_majority
      label: "2 of 3 crash"
      set:
        system.members: 3
        run.duration: 600s
        faults: [{at: {uniform: [30s, 40s]}, crash: {members: 2}}]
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
  config:
    - {name: lifeguard, label: Lifeguard, style: lifeguard}
    # A seeded search found the other settings. To repeat it, run the commands below in a checkout of 4fbc3c6c.
    # Each generation of the search mutates the best settings so far, screens them with one seed, and evaluates the most
    # promising with four more. The tuned settings best cover a range of latency and traffic budgets, among 645 settings of
    # 11 keys. The refined ones come from 349 more, with 19 keys and wider ranges, and six of their starting points came from
    # trying ten settings on the seeds of offset 0. Challengers beat the baseline on the search's own seeds, and every
    # challenge found some. The searches took about two CPU-hours.
    #
    # The output of `go run ./internal/checks/baseline`, fastest first.
    - name: tuned1
      set: {system.gossip_nodes: 6, system.lifeguard.beta: 100, system.lifeguard.k: 1, system.lifeguard.k_from_alpha: false,
        system.lifeguard.s: 20, system.ping_req_members: 8, system.ping_timeout: 100ms, system.protocol_period: 350ms,
        system.push_pull_interval: 120s, system.suspicion_mult: 2}
    - name: tuned2
      set: {system.lifeguard.beta: 100, system.lifeguard.k: 2, system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20,
        system.ping_req_members: 12, system.ping_timeout: 50ms, system.protocol_period: 350ms, system.retransmit_mult: 6,
        system.suspicion_mult: 2}
    - name: tuned3
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 1, system.lifeguard.beta: 2, system.lifeguard.k: 4,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 50ms,
        system.protocol_period: 700ms, system.push_pull_interval: 120s, system.retransmit_mult: 6, system.suspicion_mult: 1}
    - name: tuned4
      set: {system.gossip_interval: 400ms, system.gossip_nodes: 6, system.lifeguard.beta: 100, system.lifeguard.k: 5,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 5, system.ping_timeout: 50ms,
        system.protocol_period: 350ms, system.retransmit_mult: 10}
    - name: tuned5
      set: {system.gossip_interval: 400ms, system.gossip_nodes: 4, system.lifeguard.beta: 100, system.lifeguard.k: 2,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 12, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.protocol_period: 500ms, system.push_pull_interval: 240s, system.retransmit_mult: 6, system.suspicion_mult: 2}
    - name: tuned6
      set: {system.gossip_interval: 100ms, system.lifeguard.beta: 2, system.lifeguard.k: 1, system.lifeguard.k_from_alpha: false,
        system.lifeguard.s: 20, system.ping_req_members: 12, system.push_pull_interval: 120s, system.suspicion_mult: 1}
    - name: tuned7
      set: {system.gossip_interval: 50ms, system.lifeguard.beta: 100, system.lifeguard.k: 2, system.lifeguard.k_from_alpha: false,
        system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 300ms, system.protocol_period: 700ms,
        system.push_pull_interval: 240s, system.retransmit_mult: 6, system.suspicion_mult: 2}
    - name: tuned8
      set: {system.gossip_interval: 100ms, system.gossip_nodes: 6, system.lifeguard.beta: 100, system.lifeguard.k: 3,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.protocol_period: 700ms, system.push_pull_interval: 60s, system.retransmit_mult: 6, system.suspicion_mult: 3}
    - name: tuned9
      set: {system.gossip_interval: 400ms, system.gossip_nodes: 6, system.lifeguard.beta: 100, system.lifeguard.k: 2,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 200ms,
        system.protocol_period: 700ms, system.push_pull_interval: 240s, system.suspicion_mult: 2}
    - name: tuned10
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 6, system.lifeguard.beta: 100, system.lifeguard.k: 5,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 12, system.ping_req_members: 5, system.ping_timeout: 100ms,
        system.protocol_period: 700ms, system.retransmit_mult: 6}
    - name: tuned11
      set: {system.gossip_interval: 100ms, system.lifeguard.beta: 2, system.lifeguard.k: 1, system.lifeguard.k_from_alpha: false,
        system.lifeguard.s: 20, system.ping_req_members: 12, system.push_pull_interval: 240s, system.retransmit_mult: 3,
        system.suspicion_mult: 3}
    - name: tuned12
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 6, system.lifeguard.beta: 100, system.lifeguard.k: 4,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 200ms,
        system.protocol_period: 700ms, system.push_pull_interval: 240s}
    - name: tuned13
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 1, system.lifeguard.beta: 100, system.lifeguard.k: 4,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 300ms,
        system.push_pull_interval: 240s, system.retransmit_mult: 6}
    - name: tuned14
      set: {system.gossip_interval: 50ms, system.lifeguard.beta: 30, system.lifeguard.k: 4, system.lifeguard.k_from_alpha: false,
        system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 300ms, system.protocol_period: 1400ms,
        system.push_pull_interval: 240s, system.suspicion_mult: 2}
    - name: tuned15
      set: {system.gossip_interval: 400ms, system.lifeguard.beta: 60, system.lifeguard.k: 5, system.lifeguard.k_from_alpha: false,
        system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 200ms, system.push_pull_interval: 120s,
        system.retransmit_mult: 3, system.suspicion_mult: 3}
    - name: tuned16
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 1, system.lifeguard.beta: 100, system.lifeguard.k: 4,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.protocol_period: 2s, system.push_pull_interval: 240s, system.retransmit_mult: 6, system.suspicion_mult: 2}
    # The twelve challengers come from searches with -challenge, which that commit doesn't repeat exactly.
    # The first six came from -stored 17 -seed 2 -generations 3.
    - name: challenger1
      set: {system.gossip_interval: 400ms, system.gossip_nodes: 6, system.largest_first: false, system.lifeguard.beta: 30,
        system.lifeguard.k: 4, system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 20,
        system.ping_timeout: 300ms, system.protocol_period: 1400ms, system.push_pull_interval: 240s, system.suspicion_mult: 2}
    - name: challenger2
      set: {system.gossip_interval: 50ms, system.largest_first: false, system.lifeguard.beta: 30, system.lifeguard.k: 5,
        system.lifeguard.k_from_alpha: false, system.lifeguard.keep_timeout: false, system.lifeguard.s: 20,
        system.ping_req_members: 32, system.ping_timeout: 200ms, system.protocol_period: 1400ms, system.push_pull_interval: 240s,
        system.suspicion_mult: 2}
    - name: challenger3
      set: {system.fallback_dial: 100ms, system.gossip_interval: 50ms, system.lifeguard.beta: 100, system.lifeguard.k: 2,
        system.lifeguard.k_from_alpha: false, system.lifeguard.nack_share: 1, system.lifeguard.s: 12, system.ping_req_members: 12,
        system.ping_timeout: 200ms, system.protocol_period: 1400ms, system.push_pull_interval: 480s,
        system.reconnect_interval: 120s, system.retransmit_mult: 6, system.suspicion_mult: 2}
    - name: challenger4
      set: {system.fallback_dial: 1s, system.gossip_interval: 50ms, system.gossip_nodes: 6, system.lifeguard.beta: 100,
        system.lifeguard.k: 4, system.lifeguard.k_from_alpha: false, system.lifeguard.keep_timeout: false, system.lifeguard.s: 20,
        system.ping_req_members: 12, system.ping_timeout: 200ms, system.protocol_period: 700ms, system.push_pull_interval: 240s,
        system.reconnect_interval: 60s}
    - name: challenger5
      set: {system.gossip_interval: 50ms, system.lifeguard.beta: 15, system.lifeguard.k: 4, system.lifeguard.k_from_alpha: false,
        system.lifeguard.keep_timeout: false, system.lifeguard.s: 20, system.ping_req_members: 32,
        system.push_pull_interval: 480s, system.reconnect_interval: 120s, system.suspicion_mult: 1.5}
    - name: challenger6
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 4, system.largest_first: false, system.lifeguard.beta: 100,
        system.lifeguard.k: 4, system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12,
        system.ping_timeout: 50ms, system.protocol_period: 2s, system.push_pull_interval: 480s, system.reconnect_interval: 120s,
        system.retransmit_mult: 6, system.suspicion_mult: 1}
    # The output of `go run ./internal/checks/baseline -stored 23 -seed 3 -generations 8`.
    - name: refined1
      set: {system.gossip_interval: 50ms, system.largest_first: false, system.lifeguard.beta: 30,
        system.lifeguard.k_from_alpha: true, system.lifeguard.keep_timeout: false, system.lifeguard.s: 100,
        system.ping_req_members: 20, system.ping_timeout: 100ms, system.protocol_period: 500ms, system.push_pull_interval: 480s,
        system.reconnect_interval: 60s, system.retransmit_mult: 6, system.suspicion_mult: 1.5}
    - name: refined2
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 2, system.largest_first: false, system.lifeguard.beta: 100,
        system.lifeguard.k_from_alpha: true, system.lifeguard.nack_share: 1, system.lifeguard.s: 20, system.ping_req_members: 12,
        system.ping_timeout: 100ms, system.protocol_period: 250ms, system.push_pull_interval: 480s, system.retransmit_mult: 6,
        system.suspicion_mult: 5}
    - name: refined3
      set: {system.fallback_dial: 100ms, system.gossip_interval: 50ms, system.gossip_nodes: 1, system.largest_first: false,
        system.lifeguard.beta: 30, system.lifeguard.k_from_alpha: true, system.lifeguard.keep_timeout: false,
        system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 300ms, system.protocol_period: 700ms,
        system.push_pull_interval: 480s, system.reconnect_interval: 120s, system.suspicion_mult: 1.5}
    - name: refined4
      set: {system.gossip_interval: 50ms, system.largest_first: false, system.lifeguard.beta: 100,
        system.lifeguard.k_from_alpha: true, system.lifeguard.s: 40, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.protocol_period: 350ms, system.push_pull_interval: 240s, system.retransmit_mult: 6, system.suspicion_mult: 5}
    - name: refined5
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 6, system.gossip_to_the_dead: 10s, system.largest_first: false,
        system.lifeguard.beta: 100, system.lifeguard.k_from_alpha: true, system.lifeguard.s: 20, system.ping_req_members: 12,
        system.ping_timeout: 100ms, system.push_pull_interval: 240s, system.reconnect_interval: 120s, system.suspicion_mult: 1}
    - name: refined6
      set: {system.fallback_dial: 1s, system.gossip_interval: 50ms, system.gossip_nodes: 4, system.largest_first: false,
        system.lifeguard.beta: 100, system.lifeguard.k: 2, system.lifeguard.k_from_alpha: false,
        system.lifeguard.keep_timeout: false, system.lifeguard.nack_share: 1, system.lifeguard.s: 40, system.ping_req_members: 12,
        system.ping_timeout: 100ms, system.pinger_clears: true, system.protocol_period: 700ms, system.push_pull_interval: 480s,
        system.reconnect_interval: 120s, system.retransmit_mult: 6, system.suspicion_mult: 1}
    - name: refined7
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 4, system.largest_first: false, system.lifeguard.beta: 100,
        system.lifeguard.k: 2, system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12,
        system.ping_timeout: 100ms, system.push_pull_interval: 480s, system.reconnect_interval: 120s, system.suspicion_mult: 1.5}
    - name: refined8
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 6, system.largest_first: false, system.lifeguard.beta: 100,
        system.lifeguard.k: 6, system.lifeguard.k_from_alpha: false, system.lifeguard.keep_timeout: false,
        system.lifeguard.nack_share: 1, system.lifeguard.s: 40, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.pinger_clears: true, system.protocol_period: 700ms, system.push_pull_interval: 480s,
        system.reconnect_interval: 120s, system.retransmit_mult: 6}
    # More challengers, from -challenge -stored 31 -seed 4 -generations 3.
    - name: challenger7
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 4, system.gossip_to_the_dead: 10s, system.lifeguard.beta: 100,
        system.lifeguard.k: 2, system.lifeguard.k_from_alpha: false, system.lifeguard.nack_share: 1, system.lifeguard.s: 20,
        system.ping_req_members: 12, system.ping_timeout: 100ms, system.protocol_period: 2s, system.push_pull_interval: 480s,
        system.reconnect_interval: 120s, system.retransmit_mult: 6, system.suspicion_mult: 1}
    - name: challenger8
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 4, system.lifeguard.beta: 100, system.lifeguard.k: 2,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.protocol_period: 2s, system.push_pull_interval: 480s, system.reconnect_interval: 120s, system.retransmit_mult: 6,
        system.suspicion_mult: 1}
    - name: challenger9
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 4, system.lifeguard.beta: 60, system.lifeguard.k: 2,
        system.lifeguard.k_from_alpha: false, system.lifeguard.nack_share: 1, system.lifeguard.s: 20, system.ping_req_members: 12,
        system.ping_timeout: 100ms, system.protocol_period: 2s, system.push_pull_interval: 480s, system.reconnect_interval: 120s,
        system.retransmit_mult: 6, system.suspicion_mult: 1}
    - name: challenger10
      set: {system.gossip_interval: 50ms, system.gossip_nodes: 2, system.lifeguard.beta: 15, system.lifeguard.k: 4,
        system.lifeguard.k_from_alpha: false, system.lifeguard.keep_timeout: false, system.lifeguard.s: 20,
        system.ping_req_members: 32, system.push_pull_interval: 480s, system.reconnect_interval: 120s, system.suspicion_mult: 1}
    - name: challenger11
      set: {system.gossip_interval: 100ms, system.gossip_nodes: 4, system.lifeguard.beta: 100, system.lifeguard.k: 4,
        system.lifeguard.k_from_alpha: false, system.lifeguard.s: 20, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.push_pull_interval: 240s, system.reconnect_interval: 120s}
    - name: challenger12
      set: {system.gossip_interval: 50ms, system.largest_first: false, system.lifeguard.beta: 30, system.lifeguard.k: 2,
        system.lifeguard.k_from_alpha: false, system.lifeguard.nack_share: 1, system.lifeguard.s: 20, system.ping_req_members: 20,
        system.ping_timeout: 100ms, system.protocol_period: 2s, system.push_pull_interval: 480s, system.reconnect_interval: 60s,
        system.retransmit_mult: 6, system.suspicion_mult: 1}
    # The output of `go run ./internal/checks/baseline -challenge -stored 37 -seed 5 -generations 3`.
    - name: challenger13
      set: {system.fallback_dial: 100ms, system.gossip_interval: 50ms, system.lifeguard.beta: 100,
        system.lifeguard.k_from_alpha: true, system.lifeguard.s: 40, system.ping_req_members: 12, system.ping_timeout: 100ms,
        system.pinger_clears: true, system.protocol_period: 350ms, system.retransmit_mult: 6, system.suspicion_mult: 5}
    - name: challenger14
      set: {system.fallback_dial: 100ms, system.gossip_interval: 50ms, system.gossip_nodes: 1, system.gossip_to_the_dead: 120s,
        system.lifeguard.beta: 100, system.lifeguard.k_from_alpha: true, system.lifeguard.s: 40, system.ping_req_members: 12,
        system.ping_timeout: 100ms, system.pinger_clears: true, system.protocol_period: 350ms, system.retransmit_mult: 6,
        system.suspicion_mult: 5}
    - {name: witness, label: Witnesses, set: {system.witnesses: 3}}
trials: {smoke: 1, standard: 12, full: 120}
recompute: 2 trials
profiles:
  smoke: {sweep: {family: [one_way, swapping, relapse, three_of_five, congested_rack]}}
measure: [unremoved_anywhere, unremoved, healthy_removal_s, false_removals, false_positives_at_healthy, evictions, absence_s, bytes_sent]
# Nothing is scored. With --world, the tuned settings and the scenarios that the world can't run are skipped.
comparison:
  variants: config
  families: family
  rival: [lifeguard, tuned1, tuned2, tuned3, tuned4, tuned5, tuned6, tuned7, tuned8, tuned9, tuned10, tuned11, tuned12,
    tuned13, tuned14, tuned15, tuned16, challenger1, challenger2, challenger3, challenger4, challenger5, challenger6,
    refined1, refined2, refined3, refined4, refined5, refined6, refined7, refined8,
    challenger7, challenger8, challenger9, challenger10, challenger11, challenger12,
    challenger13, challenger14]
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

id: ideas/settings
extends: ideas/standard@3
version: 1
title: Settings that must not win the benchmark suite
source: {paper: ideas}
question: Can Lifeguard win the benchmark suite just by sending more traffic, or by expecting more confirmations?
method: |
  These three settings can beat a weak baseline. They were among the starting points of the search for the baseline, so this is
  a regression test rather than independent evidence.
sweep:
  config:
    - name: spend
      label: more traffic
      set: {system.protocol_period: 500ms, system.ping_timeout: 200ms, system.gossip_nodes: 6, system.ping_req_members: 12,
        system.retransmit_mult: 10, system.lifeguard: {beta: 100, k_from_alpha: false, k: 4}}
    - {name: k3, label: K = 3, set: {system.suspicion_mult: 2, system.lifeguard: {beta: 100, k_from_alpha: false, k: 3}}}
    - {name: k5, label: K = 5, set: {system.suspicion_mult: 2, system.lifeguard: {beta: 100, k_from_alpha: false, k: 5}}}

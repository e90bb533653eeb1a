id: witness/rapid
version: 1
extends: witness/combined@1
title: The combined detector next to our model of Rapid
source: {paper: witness}
question: How does Rapid, which removes members by agreement, do in the benchmark's scenarios?
method: |
  Our model of Rapid supports 32 of the 33 scenarios, because it can't restart a member under the same name. It has the settings of
  its paper, but no Paxos fallback, so it removes nobody unless three quarters of the cluster agree. A removed member doesn't
  return, and its list stops changing. That lowers Rapid's evictions and raises its absence, so the table shows both. It
  checks only healthy members' lists for crashes that are never removed. If Rapid ejects a healthy member, that member's frozen
  list still counts, which inflates this count and the removal time. The model sends no metadata, so we don't compare traffic.
sweep:
  family: [blocked, blocked_lossy, throttled, collecting, paused, fast_clocks, delayed, lossy_senders, one_way, firewall, rack,
    rack_duplicates, flapping, lossy_links, heavy_loss, long_cut, most_blocked, most_crash, bridge, scale_out, small,
    two_faults, wan, collections, swapping, blocked_by_turns, frozen, short_stalls, lost_majority, relapse, three_of_five,
    congested_rack]
  config: [lifeguard, combined, {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}]
figures: null
tables:
  - name: summary
    rows: [config]
    columns:
      - {label: Crashes never removed, value: sum(unremoved), digits: 0}
      - {label: Median removal, value: median(healthy_removal_s), unit: s, digits: 1, interval: true}
      - {label: False removals, value: mean(false_removals), digits: 0, interval: true}
      - {label: Evictions, value: mean(evictions), digits: 1, interval: true}
      - {label: Absence, value: mean(absence_s), unit: s, digits: 0}
  - name: scenarios
    rows: [family, config]
    columns:
      - {label: Crashes never removed, value: sum(unremoved), digits: 0}
      - {label: Median removal, value: median(healthy_removal_s), unit: s, digits: 1}
      - {label: False removals, value: mean(false_removals), digits: 0}
      - {label: Evictions, value: mean(evictions), digits: 1}

id: vivaldi2004/triangle-inequality
version: 1
title: Triples of hosts that violate the triangle inequality
source: {paper: vivaldi2004, section: on the triangle inequality}
question: How often do Internet RTTs violate the triangle inequality?
method: |
  For each triple of hosts with all three RTTs, the experiment compares the longest with the sum of the other two. If it is
  longer, the triple violates the triangle inequality, and no metric space can represent it. A violation is substantial if the
  detour saves more than 5% and more than 1 ms. RTTs are the mean of both directions.

  The paper's figure of 5% is quoted from memory. Where it drew the line for substantial violations is not known. Its data were
  King's 1740 hosts and 192 PlanetLab hosts.
worlds: [simulation]
system: {protocol: vivaldi, neighbours: 1}
network: {dataset: synthetic-internet}
run: {rounds: 1}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242, aws2025, seattle99, king1740]
trials: {smoke: 1, standard: 1, full: 1}
recompute: all
profiles:
  smoke: {sweep: {network.dataset: [synthetic-internet]}}
measure: [triangle_ratio_cdf, triangle_violations, triangle_violations_notable]
figures:
  - name: triangle-inequality
    title: Longest RTT of a triple, divided by the sum of the others
    kind: curve
    y: [triangle_ratio_cdf]
    series: [dataset]
    where: {dataset: [synthetic-internet, planetlab490, wondernetwork242, aws2025, seattle99]}
    x_axis: {label: Longest / sum of the others, min: 0.5, max: 2}
    y_axis: {label: Fraction of triples, min: 0, max: 1}
tables:
  - name: triangles
    title: Triples that violate the triangle inequality
    rows: [dataset]
    except: {dataset: king1740}
    columns:
      - {label: All violations, value: 100 * mean(triangle_violations), unit: "% of triples", digits: 1}
      - {label: By more than 5% and 1 ms, value: 100 * mean(triangle_violations_notable), unit: "% of triples", digits: 1}
      - {label: By 50% or more, value: '100 * (1 - mean(at(triangle_ratio_cdf, 1.5)))', unit: "% of triples", digits: 1}
values:
  - {id: ratio-planetlab, value: 'mean(crossing(where(triangle_ratio_cdf, {dataset: planetlab490}), 0.95))', digits: 2}
  - {id: all-planetlab, value: '100 * mean(where(triangle_violations, {dataset: planetlab490}))', unit: "% of triples"}
claims:
  - id: few-planetlab
    statement: About 5% of triples violate the triangle inequality substantially, on PlanetLab-490
    location: our question about this dataset; we only remember the 5 %
    published: 5
    known: expected
    measured: '100 * mean(where(triangle_violations_notable, {dataset: planetlab490}))'
    kind: absolute
    tolerance: 3
    unit: "% of triples"
    digits: 1
    finding: >-
      We do not know how large a violation the paper counts as substantial. Our PlanetLab recording is also ten years newer than
      the paper's and has other hosts.
  - id: few-aws
    statement: About 5% of triples violate the triangle inequality substantially, on AWS-2025
    location: our question about this dataset; we only remember the 5 %
    published: 5
    known: expected
    measured: '100 * mean(where(triangle_violations_notable, {dataset: aws2025}))'
    kind: absolute
    tolerance: 3
    unit: "% of triples"
    digits: 1
scorecard:
  - {item: Triangle inequality, missing: "It describes the paper's data, not Vivaldi, and we only remember the number."}

id: vivaldi2004/placements
version: 1
title: Maps of hosts from their coordinates
source: {paper: vivaldi2004, section: on maps}
question: Do coordinates resemble geography, and what do heights represent?
method: |
  The setup is the same as in vivaldi2004/dimensions, in two dimensions with a height. The maps show one trial. Each dot is a
  host, colored by its continent where the dataset has it. The bar on the dot is the host's height, on the scale of the map.

  Each map is rotated, mirrored and shifted to match longitude and latitude, but not scaled. Where a dataset has no locations,
  the map is matched with the classical scaling of the RTTs.

  The paper showed the hosts of King and PlanetLab. What it says of Brazilian hosts comes from a reader's notes.
worlds: [simulation]
system: {protocol: vivaldi, dimensions: 2, height: true, neighbours: 31, time_step: adaptive, cc: 0.25, ce: 0.25}
network: {dataset: synthetic-internet}
run: {rounds: 200}
sweep:
  network.dataset: [synthetic-internet, wondernetwork242, aws2025]
trials: {smoke: 1, standard: 40, full: 40}
recompute: all
profiles:
  smoke: {sweep: {network.dataset: [synthetic-internet]}, set: {run.rounds: 30}}
measure: [places, median_relative_error, height_ms, height_ms_europe, height_ms_eurasia, height_ms_north_america, height_ms_south_america, height_ms_asia, height_ms_africa, height_ms_oceania]
figures:
  - name: cities
    title: Map of 242 cities from their RTTs; bars are heights
    kind: map
    y: [places]
    where: {dataset: wondernetwork242}
    labels: [London, New York, Los Angeles, Sao Paulo, Johannesburg, Nairobi, Singapore, Tokyo, Sydney, Dubai]
  - name: regions
    title: Map of AWS regions from their RTTs; bars are heights
    kind: map
    y: [places]
    where: {dataset: aws2025}
    labels: [us-east-1, us-west-2, eu-west-1, eu-central-1, sa-east-1, af-south-1, ap-south-1, ap-southeast-1, ap-southeast-2, ap-northeast-1, ap-northeast-2, me-south-1, ca-central-1, ap-east-1]
  - name: synthetic
    title: Map of the synthetic Internet from its RTTs; bars are heights
    kind: map
    y: [places]
    where: {dataset: synthetic-internet}
tables:
  - name: heights
    title: Median height by continent
    rows: [dataset]
    where: {dataset: [synthetic-internet, wondernetwork242]}  # Most other datasets don't place their nodes on continents.
    columns:
      - {label: Eurasia, unit: ms, value: median(height_ms_eurasia), digits: 1}
      - {label: Europe, unit: ms, value: median(height_ms_europe), digits: 1}
      - {label: North America, unit: ms, value: median(height_ms_north_america), digits: 1}
      - {label: Asia, unit: ms, value: median(height_ms_asia), digits: 1}
      - {label: Oceania, unit: ms, value: median(height_ms_oceania), digits: 1}
      - {label: Africa, unit: ms, value: median(height_ms_africa), digits: 1}
      - {label: South America, unit: ms, value: median(height_ms_south_america), digits: 1}
claims:
  - id: south-america-high
    statement: South American hosts have more than three times the median height of hosts in Eurasia and North America, on WonderNetwork-242
    location: readers' notes on maps
    published: Brazilian hosts lie over the United States with a height of about 95 ms
    known: second-hand
    measured: 'median(where(height_ms_south_america, {dataset: wondernetwork242})) > 3 * max(median(where(height_ms_eurasia, {dataset: wondernetwork242})), median(where(height_ms_north_america, {dataset: wondernetwork242})))'
    kind: order
  - id: heights
    statement: South American hosts have a greater median height than those in Eurasia or North America, on WonderNetwork-242
    location: our question
    published: higher
    known: expected
    measured: >-
      [max(median(where(height_ms_eurasia, {dataset: wondernetwork242})), median(where(height_ms_north_america, {dataset: wondernetwork242}))),
      median(where(height_ms_south_america, {dataset: wondernetwork242}))]
    kind: order
    order: rising
    unit: ms
controls:
  - name: frozen
    change: hosts do not move
    set: {system.cc: 0.000001}
    sweep: {network.dataset: [wondernetwork242]}
    trials: 10
    fails: [south-america-high]
scorecard:
  - item: Maps
    name: placements
    shows: South American hosts lie high above the plane
    effect: [south-america-high]
    quantities:
      - {name: "Median height in South America", claim: heights, number: 2, digits: 1}
      - {name: "Median height in Eurasia or North America, whichever is greater", claim: heights, number: 1, digits: 1}
    setup: other_data
    note: South American cities stand in for the paper's Brazilian hosts.

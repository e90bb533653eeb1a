id: currey2019/nearest
version: 2
title: Choice of the nearest of k services by coordinates
source: {paper: currey2019}
question: Do coordinates lead a client to the nearest instance of a service?
method: |
  Each host of the dataset takes 500 samples in SWIM's shuffled order. Then it asks four times for a service that has k
  instances on other, randomly drawn hosts. One instance is chosen by coordinates, one at random, and one round-robin over all
  requests.

  The stretch is the true RTT to the chosen instance divided by that to the nearest one. The extra RTT is their difference. We
  know of no published numbers to compare with.
worlds: [simulation]
system: {protocol: vivaldi, preset: paper, pattern: round_robin, requests: 4}
network: {dataset: synthetic-internet}
run: {samples: 500}
sweep:
  network.dataset: [synthetic-internet, planetlab490, wondernetwork242]
  services: [2, 4, 8, 16, 32, 64]
trials: {smoke: 1, standard: 20, full: 50}
recompute: all
profiles:
  smoke: {sweep: {network.dataset: [synthetic-internet], services: [2, 16]}, set: {run.samples: 200}}
measure: [stretch, regret_ms, regret_random_ms, regret_round_robin_ms, nearest_found]
figures:
  - name: nearest-regret
    title: Extra RTT by the number of instances
    x: services
    y:
      - {label: by coordinates, value: regret_ms, style: by-coordinates}
      - {label: at random, value: regret_random_ms, style: by-chance}
      - {label: round-robin, value: regret_round_robin_ms, style: pattern-round-robin}
    facet: dataset
    statistic: mean
    show: [interval]
    x_axis: {label: Instances to choose from, scale: log}
    y_axis: {label: Extra RTT, unit: ms, min: 0}
  - name: nearest-cities
    title: Extra RTT of the chosen server among 242 cities
    x: services
    y:
      - {label: chosen by coordinates, value: regret_ms, style: by-coordinates}
      - {label: chosen at random, value: regret_random_ms, style: by-chance}
    series: []
    where: {dataset: wondernetwork242}
    statistic: mean
    show: [interval]
    x_axis: {label: Servers to choose from, scale: log}
    y_axis: {label: Extra round-trip time, unit: ms, min: 0}
tables:
  - name: nearest-synthetic
    title: Choice of the nearest of k services, on the synthetic Internet
    rows: [services]
    where: {dataset: synthetic-internet}
    columns:
      - {label: Nearest found, value: mean(nearest_found), digits: 2, interval: true}
      - {label: Median stretch, value: median(stretch), digits: 2}
      - {label: 'Stretch, 90th percentile', value: 'quantile(stretch, 0.9)', digits: 2}
      - {label: Extra RTT, unit: ms, value: mean(regret_ms), digits: 1, interval: true}
      - {label: 'Extra, random choice', unit: ms, value: mean(regret_random_ms), digits: 1, interval: true}
      - {label: 'Extra, round-robin', unit: ms, value: mean(regret_round_robin_ms), digits: 1, interval: true}
  - name: nearest-planetlab
    title: Choice of the nearest of k services, on PlanetLab-490
    rows: [services]
    where: {dataset: planetlab490}
    columns:
      - {label: Nearest found, value: mean(nearest_found), digits: 2, interval: true}
      - {label: Median stretch, value: median(stretch), digits: 2}
      - {label: 'Stretch, 90th percentile', value: 'quantile(stretch, 0.9)', digits: 2}
      - {label: Extra RTT, unit: ms, value: mean(regret_ms), digits: 1, interval: true}
      - {label: 'Extra, random choice', unit: ms, value: mean(regret_random_ms), digits: 1, interval: true}
      - {label: 'Extra, round-robin', unit: ms, value: mean(regret_round_robin_ms), digits: 1, interval: true}
  - name: nearest-wondernetwork
    title: Choice of the nearest of k services, on WonderNetwork-242
    rows: [services]
    where: {dataset: wondernetwork242}
    columns:
      - {label: Nearest found, value: mean(nearest_found), digits: 2, interval: true}
      - {label: Median stretch, value: median(stretch), digits: 2}
      - {label: 'Stretch, 90th percentile', value: 'quantile(stretch, 0.9)', digits: 2}
      - {label: Extra RTT, unit: ms, value: mean(regret_ms), digits: 1, interval: true}
      - {label: 'Extra, random choice', unit: ms, value: mean(regret_random_ms), digits: 1, interval: true}
      - {label: 'Extra, round-robin', unit: ms, value: mean(regret_round_robin_ms), digits: 1, interval: true}
values:
  - {id: regret-of-16, value: 'mean(where(regret_ms, {dataset: synthetic-internet, services: 16}))', unit: ms, digits: 1}
  - {id: regret-of-16-random, value: 'mean(where(regret_random_ms, {dataset: synthetic-internet, services: 16}))', unit: ms, digits: 1}
  - {id: regret-of-16-cities, value: 'mean(where(regret_ms, {dataset: wondernetwork242, services: 16}))', unit: ms}
  - {id: regret-of-16-cities-random, value: 'mean(where(regret_random_ms, {dataset: wondernetwork242, services: 16}))', unit: ms}
claims:
  - id: saves-synthetic
    statement: >-
      With 2 to 64 services, a choice by coordinates adds at most 20% of the latency that a random or round-robin choice adds,
      on the synthetic Internet
    location: our question
    published: 0.2 or less
    known: expected
    measured: 'max([max(mean(by(where(regret_ms, {dataset: synthetic-internet}), "services")) / mean(by(where(regret_random_ms, {dataset: synthetic-internet}), "services"))), max(mean(by(where(regret_ms, {dataset: synthetic-internet}), "services")) / mean(by(where(regret_round_robin_ms, {dataset: synthetic-internet}), "services")))])'
    kind: at_most
    expect: "0.2"
    digits: 3
  - id: half-right-synthetic
    statement: Coordinates find the nearest of 16 services in more than half of the requests, on the synthetic Internet
    location: our question
    published: more than half
    known: expected
    measured: 'mean(where(nearest_found, {dataset: synthetic-internet, services: 16}))'
    kind: at_least
    expect: "0.5"
    digits: 2
  - id: saves-planetlab
    statement: With 2 to 64 services, a choice by coordinates adds at most 20% of the latency that a random or round-robin choice adds, on PlanetLab-490
    location: our question
    published: 0.2 or less
    known: expected
    measured: 'max([max(mean(by(where(regret_ms, {dataset: planetlab490}), "services")) / mean(by(where(regret_random_ms, {dataset: planetlab490}), "services"))), max(mean(by(where(regret_ms, {dataset: planetlab490}), "services")) / mean(by(where(regret_round_robin_ms, {dataset: planetlab490}), "services")))])'
    kind: at_most
    expect: "0.2"
    digits: 3
  - id: half-right-planetlab
    statement: Coordinates find the nearest of 16 services in more than half of the requests, on PlanetLab-490
    location: our question
    published: more than half
    known: expected
    measured: 'mean(where(nearest_found, {dataset: planetlab490, services: 16}))'
    kind: at_least
    expect: "0.5"
    digits: 2
  - id: saves-wondernetwork
    statement: With 2 to 64 services, a choice by coordinates adds at most 20% of the latency that a random or round-robin choice adds, on WonderNetwork-242
    location: our question
    published: 0.2 or less
    known: expected
    measured: 'max([max(mean(by(where(regret_ms, {dataset: wondernetwork242}), "services")) / mean(by(where(regret_random_ms, {dataset: wondernetwork242}), "services"))), max(mean(by(where(regret_ms, {dataset: wondernetwork242}), "services")) / mean(by(where(regret_round_robin_ms, {dataset: wondernetwork242}), "services")))])'
    kind: at_most
    expect: "0.2"
    digits: 3
  - id: half-right-wondernetwork
    statement: Coordinates find the nearest of 16 services in more than half of the requests, on WonderNetwork-242
    location: our question
    published: more than half
    known: expected
    measured: 'mean(where(nearest_found, {dataset: wondernetwork242, services: 16}))'
    kind: at_least
    expect: "0.5"
    digits: 2
    finding: >-
      Coordinates find the nearest of 16 cities in 50% of the requests. The two nearest cities are often almost equally far, so
      a wrong choice adds little latency.
    # results: currey2019/nearest.half-right-wondernetwork%

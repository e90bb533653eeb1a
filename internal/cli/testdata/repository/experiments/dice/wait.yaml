id: dice/wait
version: 1
title: How long until the highest face shows
source: {paper: pascal1654, section: 1}
question: Does a die with more sides take longer?
method: Each player throws until the highest face shows. The throws are counted.
worlds: [toy]
system: {protocol: dice, players: 4}
run: {throws: 12}
sweep:
  sides: [2, 4, 6]
  variant:
    - {name: fair, label: fair dice, style: swim, set: {system.loaded: false}}
    - {name: loaded, label: loaded dice, style: lifeguard, set: {system.loaded: true}}
trials: {smoke: 2, standard: 40, full: 80}
profiles:
  smoke: {sweep: {sides: [2, 4]}}
measure: [wait, total]
figures:
  - {name: wait, title: Throws until the highest face, x: sides, y: wait, show: [trials, interval]}
  - {name: total, kind: curve, y: total, facet: sides, show: [band]}
tables:
  - name: wait
    rows: [variant, sides]
    columns:
      - {label: throws, value: mean(wait), digits: 2, interval: true}
values:
  - {id: longest, value: max(wait), unit: throws}
claims:
  - id: mean-of-six
    statement: A six takes six throws on average
    location: letter 1
    published: 6
    known: read
    measured: 'mean(where(wait, {sides: 6, variant: fair}))'
    kind: relative
    tolerance: 40%
    unit: throws
  - id: loaded-never-waits
    statement: A loaded die never waits
    location: letter 1
    published: 1
    known: analytic
    measured: 'max(where(wait, {variant: loaded}))'
    kind: exact

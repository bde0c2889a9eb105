# A cause that another cause builds on has its own column, although both are parts of a larger cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.loseIdc.off, changes: 1}
      - {keys: [faults.loseIdc.off, faults.grayPartner.off], changes: 2}

version: 1
name: random system
defaults: neutral
run:
  from: 2026-01-01 12:00
  to: 50s
  drain: 5s
  scale: 1/1
  seed: y/38
client:
  retries: 0
traffic:
  browse:
    background:
      - from: 0s
        to: 50s
        rate: 90/s
  buy:
    background:
      - from: 0s
        to: 50s
        rate: 8/s
requests:
  browse:
    does:
      - call: web/show
  buy:
    does:
      - call: web/order
      - write: 1
services:
  web:
    servers:
      west: 3
      east: 1
    threads: 33
    queue: 100
    cores: 1
    does:
      show:
        - logic: 1ms
        - call: stock
        - publish: events
      order:
        - logic: 5ms
        - call: bank
    calls:
      stock:
        pool: 5
        whenFull: wait
        timeout: 1s
      bank:
        timeout: 1s
        retries: 1
        breaker:
          failures: 10%
          minCalls: 5
          open: 20s
  stock:
    servers:
      west: 1
      east: 1
    threads: 15
    does:
      - wait: 18ms
    maxConnections: 20
partners:
  bank:
    serviceTime: 84ms
faults:
  - kind: grayPartner
    partner: bank
    delay: 20s
    at: 4s
    for: 4s
  - kind: loseServers
    service: stock
    at: 40s
    for: 1s
  - kind: loseIdc
    idc: w1
    at: 4s
budgets:
  - id: answered
    figure: availability
    min: 99%
  - id: one-kind
    figure: availability
    steps:
      - buy
    min: 90%
  - id: quick
    figure: latency
    step: browse
    clock: service
    quantile: 95%
    max: 1000ms
  - id: lag
    figure: queueAge
    queue: events
    max: 1min
queues:
  events:
    partitions: 2
    consumers:
      all: 8
    readBy: owner
    serviceTime: 40ms
    largest: 40%
regions:
  - id: west
    users: 60%
    campuses:
      - w1
      - w2
  - id: east
    users: 40%
    campuses:
      - "e1"

# Calm seconds between a mild and a bad phase belong to neither.
x-expect:
  - ask: run
    search: none
    verdict: missed
    outages:
      - {from: 9..11, to: 39..41}
      - {from: 40..43}

version: 1
name: random system
defaults: neutral
run:
  from: 2026-01-01 12:00
  to: 50s
  drain: 5s
  scale: 1/1
  seed: aa/108
client:
  retries: 2
traffic:
  browse:
    background:
      - from: 0s
        to: 7s
        rate: 45/s
      - from: 7s
        to: 50s
        rate: 150/s
  buy:
    background:
      - from: 0s
        to: 50s
        rate: 13/s
requests:
  browse:
    does:
      - call: web/show
  buy:
    does:
      - call: web/order
services:
  web:
    servers: 4
    threads: 4
    queue: 0
    does:
      show:
        - logic: 1ms
        - call: stock
      order:
        - logic: 5ms
        - call: bank
    calls:
      stock: {}
      bank: {}
    health:
      every: 1s
      failures: 2
      whenMore: askAll
      needs: stock
  stock:
    servers: 2
    threads: 15
    does:
      - wait: 26ms
partners:
  bank:
    serviceTime: 258ms
budgets:
  - id: answered
    figure: availability
    min: 99.9%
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
    max: 300ms
faults:
  - kind: grayService
    service: web
    failures: 100%
    at: 40s
    for: 4s

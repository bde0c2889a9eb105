# The last calls of a lost region do not put the blame on a healthy partner.
x-expect:
  - ask: run
    search: none
    timeline: {event: overload, part: "shop:region2", text: "*database*"}
    lines: {kind: full, text: "shop in region2 *waiting for database*"}

version: 1
name: Web shop
description: A shop with its database, a payment provider, and a queue of mails.
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:01:10"}
regions:
  - {id: main, name: Main, users: 50%, campuses: [main-1, main-2, main-3]}
  - {id: region2, users: 50%, campuses: [region2-1]}
lines:
  - {id: main-region2, between: [main, region2], bandwidth: 10Gbps, delay: 30ms}
access:
  elsewhere: 10s

traffic:
  browse: {background: [{from: "20:00", to: "20:01:10", rate: 200/s}]}
  buy: {background: [{from: "20:00", to: "20:01:10", rate: 20/s}]}
requests:
  browse: {does: [call: shop/browse]}
  buy: {does: [call: shop/buy]}
services:
  shop:
    servers: {main: 4, region2: 4}
    cores: 2
    threads: 25                            # of each server; a request keeps one until it is answered
    does:
      browse: [logic: 10ms, call: database/read]
      buy: [logic: 20ms, call: payments, call: database/read, publish: mails, call: database/write]
    calls:
      database: {pool: 10, whenFull: wait, timeout: 5s}
databases:
  database: {primary: main-1, threads: none, cores: 8, maxConnections: 97, reads: {read: [logic: 5ms]}, writes: {write: [logic: 5ms]}, replicas: [in: region2-1], failover: 30s}
partners:
  payments: {serviceTime: 300ms}           # the payment provider
queues:
  mails: {consumers: 4, serviceTime: 50ms}

faults:
  - {kind: loseRegion, region: main, at: "20:00:30", for: 1min}
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.9%}
  - {id: buying, figure: availability, steps: [buy], min: 99.5%}     # too few requests to prove 99.9%

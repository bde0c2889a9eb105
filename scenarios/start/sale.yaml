version: 1
name: Sale in three zones
description: A shop in three zones, with a replicated database and a queue. A sale triples its searches.
defaults: neutral
run: {from: 2026-11-27 20:00, to: 5min}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]

traffic:                                   # rates add up: 60/s during the sale
  browse: {background: [{rate: 20/s}, {from: "20:02", to: "20:04", rate: 40/s}]}
  buy: {background: [{rate: 2/s}]}
requests:
  browse: {does: [call: shop/browse]}
  buy: {does: [call: shop/buy]}
services:
  shop:
    servers: 6                             # in all, spread over the zones
    threads: 20                            # of each server
    does:
      browse: [logic: 5ms, {call: db/search, from: replica}]
      buy: [logic: 20ms, call: provider, call: db/order, publish: mails]
    calls: {provider: {timeout: 2s}}
databases:
  db:
    primary: c
    replicas: [{in: a, sync: true}, {in: b, sync: true}]
    failover: 10s
    ackTimeout: 10s                        # a commit waits this long for a replica; without it, forever
    cores: 1                               # of the primary, and of each replica
    reads: {search: [logic: 25ms]}         # logic needs a core, wait does not
    writes: {order: [wait: 5ms]}
queues: {mails: {in: [a, b], consumers: 4, serviceTime: 50ms}}
partners: {provider: {serviceTime: {lognormal: {median: 200ms, p99: 600ms}}}}

faults:
  - {kind: loseIdc, name: lost zone, idc: c, at: "20:01", for: 3min, "off": true}
budgets:
  - {id: up, figure: availability, min: 95%}
  - {id: fast, figure: latency, step: browse, quantile: 95%, max: 1s}

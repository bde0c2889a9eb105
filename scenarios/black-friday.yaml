# Shows: a shop of real size on PostgreSQL and Kafka, with 3,000 requests a second, and a plan for twice as many.
# Look at: the sizing sheet and the purchase of `hongbao capacity`.
# Try:
#   --set plan=3 (the payment provider's limit is then too low, and no purchase can raise it)
version: 1
name: Black Friday
description: A marketplace expects twice its usual peak on Black Friday.
defaults: neutral
plan: 2
run: {from: 2027-11-26 20:00, to: 1min}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {retries: 1, timeout: {wifi: 10s, cellular: 10s}}

traffic:
  browse: {background: [{rate: 1800/s}]}
  search: {background: [{rate: 600/s}]}
  cart: {background: [{rate: 450/s}]}
  checkout: {background: [{rate: 150/s}]}
requests:
  browse: {does: [call: web/browse]}
  search: {does: [call: web/search]}
  cart: {does: [call: web/cart]}
  checkout: {does: [call: web/checkout], retries: 0}

services:
  web:
    servers: 15
    cores: 2
    threads: 200
    health: &probe {every: 5s, timeout: 1s, failures: 3}
    does:
      browse: [logic: {exponential: 5ms}, call: catalogue]
      search: [logic: {exponential: 5ms}, call: search]
      cart: [logic: {exponential: 5ms}, call: pg/cart]
      checkout: [logic: {exponential: 5ms}, call: checkout]
    calls:
      catalogue: {timeout: 1s, retries: 1}
      search: {timeout: 1s, retries: 1}
      checkout: {timeout: 5s}
      pg: &hikari {pool: 10, whenFull: wait, whenDown: wait, poolTimeout: 300ms, timeout: 800ms}
  catalogue:
    servers: 6
    cores: 2
    threads: 100
    health: *probe
    does: [logic: {exponential: 4ms}, {call: pg/product, from: replica}]
    calls:
      pg: {pool: 10, whenFull: wait, whenDown: wait, poolTimeout: 300ms, timeout: 800ms, cache: {hit: 90%, entries: 50k}}
  search:
    servers: 6
    cores: 4
    threads: 50
    health: *probe
    price: 140 EUR/month                   # twice the cores of the other servers
    does: [logic: {lognormal: {median: 16ms, p99: 76ms}}]
  checkout:
    servers: 3
    cores: 2
    threads: 100
    health: *probe
    does: [logic: {exponential: 10ms}, call: payments, call: pg/order, publish: orders]
    calls:
      payments: {timeout: 3s}
      pg: *hikari
databases:
  pg:
    primary: a
    replicas: [{in: b, sync: true}, {in: c, sync: true}]
    failover: 30s
    ackTimeout: 10s
    cores: 4
    maxConnections: 500
    reads: {product: [logic: {exponential: 4ms}]}
    writes:
      cart: [logic: {exponential: 2ms}, wait: 1ms]
      order: [logic: {exponential: 8ms}, wait: 2ms]
queues:
  orders:
    in: [a, b, c]
    partitions: 24
    readBy: owner
    consumers: 6
    serviceTime: 25ms
    confirms: true
    sessionTimeout: 45s
    brokers: {count: 3, minInsyncReplicas: 2, failover: 9s}
partners:
  payments: {serviceTime: {lognormal: {median: 350ms, p99: 1500ms}}, limit: 400/s, whenFull: refuse}

budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: pay, figure: availability, steps: [checkout], min: 99.5%}
  - {id: browse-fast, figure: latency, step: browse, quantile: 99%, max: 1500ms}
  - {id: checkout-fast, figure: latency, step: checkout, quantile: 95%, max: 2s}
  - {id: lag, figure: queueAge, queue: orders, max: 30s}
costs: {serviceServer: 70 EUR/month, databaseInstance: 200 EUR/month, databaseCore: 45 EUR/month, consumer: 15 EUR/month}

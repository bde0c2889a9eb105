# The system of the sample capacity report: a food-delivery app in three unequal regions, with autoscalers, pools and sets.
version: 1
name: Cup final coupons
description: A delivery app gives away coupons in the break of a cricket final. Traffic rises from 52,000 to 240,000 requests a second.
defaults: neutral
run: {from: "2027-05-30 21:00", to: 6min}
client: {retries: 1}
bytes: {other: {up: 1kB, down: 6kB}}

carriers:
  uplink: {bandwidth: 4Gbps}
  downlink: {bandwidth: 10Gbps}
  mix: {wifi: 20%, 4g: 75%, 3g: 5%, 2g: 0%}
  entries:
    - {id: blue, wifi: 40%, cellular: 50%}
    - {id: red, wifi: 40%, cellular: 35%}
    - {id: third, wifi: 20%, cellular: 15%}
regions:
  - {id: mumbai, users: 55%, campuses: [m1, m2, m3]}
  - {id: delhi, users: 30%, campuses: [d1, d2, d3]}
  - {id: chennai, users: 15%, campuses: [c1, c2]}
lines:
  - {id: mum-del, between: [mumbai, delhi], bandwidth: 10Gbps, delay: 12ms}
  - {id: mum-del-backup, between: [mumbai, delhi], bandwidth: 2Gbps, delay: 22ms}
  - {id: mum-che, between: [mumbai, chennai], bandwidth: 10Gbps, delay: 11ms}
  - {id: del-che, between: [delhi, chennai], bandwidth: 2Gbps, delay: 19ms}
routes:
  - {id: mumbai-delhi, between: [mumbai, delhi], lines: [mum-del, mum-del-backup], hello: {every: 300ms, dead: 3}, switchTime: 200ms}
  - {id: mumbai-chennai, between: [mumbai, chennai], lines: [mum-che], via: [delhi]}
  - {id: delhi-chennai, between: [delhi, chennai], lines: [del-che], via: [mumbai]}

sets:
  count: 12
  in: [m1, d1, c1, m2, d2, m3, c2, m1, d3, m2, d1, m3]       # 6 + 4 + 2
  storage: {replicas: 3, write: 2, commits: 9k/s, asyncLag: 200ms}

services:
  bff:
    cores: 2
    threads: 200
    start: {takes: 45s}
    scaling: {min: 300, max: 600, target: 60%}
    does:
      home: [logic: {exponential: 2ms}, call: auth, call: catalog, {part: picks, does: [call: recommend]}]
      claim: [logic: {exponential: 2ms}, call: auth, call: coupon]
      pay: [logic: {exponential: 2ms}, call: auth, call: checkout/pay]
      track: [logic: {exponential: 2ms}, call: auth, call: checkout/track]
    calls:
      auth: {timeout: 200ms, retries: 1, pool: 50, whenFull: wait}
      catalog: {timeout: 500ms, pool: 50, whenFull: wait}
      recommend: {timeout: 300ms, pool: 50, whenFull: fail, whenFailed: goOn}
      coupon: {timeout: 1s}
      checkout: {timeout: 4s, pool: 50, whenFull: wait}
  auth:
    cores: 2
    threads: 100
    start: {takes: 20s}
    scaling: {min: 60, max: 120, target: 60%}
    does: [logic: {exponential: 0.3ms}]
  catalog:
    cores: 2
    threads: 100
    start: {takes: 30s}
    scaling: {min: 120, max: 240, target: 60%}
    does: [logic: {exponential: 1ms}, wait: 2ms]
  recommend:
    cores: 4
    threads: 32
    start: {takes: 90s}
    scaling: {min: 140, max: 200, target: 60%}
    does: [logic: {exponential: 4ms}]
  coupon:
    shards: sets
    servers: 96
    cores: 2
    threads: 200
    does: [logic: {exponential: 2ms}, write: 1, publish: credits]
  checkout:
    cores: 2
    threads: 200
    start: {takes: 45s}
    scaling: {min: 24, max: 48, target: 60%}
    does:
      pay: [logic: {exponential: 4ms}, call: risk, call: psp, call: orders/insert]
      track: [logic: {exponential: 1ms}, {call: orders/status, from: nearest}]
    calls:
      risk: {timeout: 500ms}
      psp: {timeout: 3s}
      orders: {pool: 20, whenFull: wait, poolTimeout: 1s, timeout: 2s}
  risk:
    servers: {mumbai: 8}
    cores: 4
    threads: 64
    does: [logic: {exponential: 3ms}]
databases:
  orders:
    primary: m1
    replicas: [{in: m2, sync: true}, {in: m3, sync: true}, {in: d1, lag: 100ms}, {in: c1, lag: 100ms}]
    failover: 20s
    cores: 32
    maxConnections: 1500
    reads: {status: [logic: {exponential: 0.5ms}]}
    writes: {insert: [logic: {exponential: 2ms}, wait: 2ms]}
partners:
  psp: {serviceTime: {lognormal: {median: 250ms, p99: 900ms}}, limit: 10k/s}
queues:
  credits: {consumers: 40, serviceTime: 10ms, allowedLag: 60s}        # in each set: 4,000 a second
ladder:
  window: 5s
  rungs: [{name: picks, gives: bff/picks, watches: recommend, "on": 85%, "off": 40%}]

requests:
  home: {does: [call: bff/home]}
  claim: {home: new, does: [call: bff/claim]}
  pay: {does: [call: bff/pay]}
  track: {does: [call: bff/track]}
traffic:
  home:
    background: [{rate: 40k/s}]
    rounds: [{name: break, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 30s, rate: 120k/s}, {after: 150s, rate: 120k/s}, {after: 240s, rate: 0/s}]}]
  claim:
    background: [{rate: 2k/s}]
    rounds: [{name: break, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 30s, rate: 58k/s}, {after: 90s, rate: 58k/s}, {after: 180s, rate: 0/s}]}]
  pay:
    background: [{rate: 2k/s}]
    rounds: [{name: break, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 60s, rate: 4k/s}, {after: 180s, rate: 4k/s}, {after: 270s, rate: 0/s}]}]
  track:
    background: [{rate: 8k/s}]
    rounds: [{name: break, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 60s, rate: 6k/s}, {after: 180s, rate: 6k/s}, {after: 270s, rate: 0/s}]}]

faults:
  - {kind: cutLine, line: mum-del, at: 100s, for: 40s}
  - {kind: setDatabaseDown, set: set-03, at: 130s, for: 30s}
  - {kind: congestCarrier, region: delhi, carrier: blue, capacity: 30%, extraRtt: 80ms, loss: 2%, at: 190s, for: 30s}
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: pay-up, figure: availability, steps: [pay], min: 99.5%}
  - {id: home-fast, figure: latency, step: home, quantile: 99%, max: 1s}
  - {id: pay-fast, figure: latency, step: pay, quantile: 99%, max: 2s}
  - {id: credited, figure: queueAge, queue: credits, max: 60s}
  - {id: replica-lag, figure: lag, of: orders, max: 5s}

plan: 1.5
costs:
  serviceServer: 70 EUR/month
  databaseInstance: 400 EUR/month
  databaseCore: 40 EUR/month
  set: 2500 EUR/month
  bandwidth: 500 EUR/Gbps/month
  carrierBandwidth: 200 EUR/Gbps/month
  consumer: 10 EUR/month

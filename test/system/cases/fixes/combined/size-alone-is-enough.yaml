# A size that was found on top of a harmful setting is advised alone, if that is enough.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      has: {keys: services.db.cores, counts: {unanswered: 0}, changes: 1}
      none: {keys: services.db.cores, changes: 2..}

version: 1
name: import
defaults: neutral
run: {from: 2026-11-27 10:00, to: 3min}
traffic:
  order: {background: [{from: 0s, to: 3min, rate: 25/s}]}
  browse: {background: [{from: 0s, to: 3min, rate: 60/s}]}
  import: {rounds: [{name: nightly import, at: 1min, frames: [{after: 0s, rate: 60/s}, {after: 60s, rate: 60/s}, {after: 61s, rate: 0/s}]}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  order: {does: [call: api/order]}
  browse: {does: [call: api/browse]}
  import: {core: false, does: [call: db/bulk]}
services:
  api:
    servers: 2
    threads: 40
    cores: 2
    does:
      order: [logic: 5ms, call: db/write, call: tax]
      browse: [logic: 5ms, call: db/read]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}, tax: {timeout: 1s}}
  db: {threads: 30, cores: 2, does: {read: [logic: 5ms], write: [logic: 12ms], bulk: [logic: 30ms]}}
partners:
  tax: {serviceTime: 120ms}
faults:
  - {kind: grayPartner, name: tax hiccup, partner: tax, delay: 300ms, at: 70s, for: 40s}
budgets:
  - {id: order-fast, figure: latency, step: order, max: 1s}
  - {id: up, figure: availability, min: 99.9%}

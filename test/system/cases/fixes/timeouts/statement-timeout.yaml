# A statement timeout is advised against a lock that fills the database.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: [services.web.calls.db.timeout, services.web.calls.db.cancel]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 1min}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic: {browse: {background: [{from: 0s, to: 1min, rate: 60/s}]}, buy: {background: [{from: 0s, to: 1min, rate: 15/s}]}}
requests: {browse: {does: [call: web/browse]}, buy: {does: [call: web/buy]}}
services:
  web:
    servers: 2
    threads: 200
    does: {browse: [logic: 3ms, call: db/products], buy: [logic: 5ms, call: db/orders]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 4s}}
  db: {threads: 100, cores: 4, does: {products: [logic: 4ms], orders: [logic: 10ms]}}
faults: [{kind: lockTable, service: db, work: orders, at: 20s, for: 20s}]
budgets: [{id: browsing, figure: availability, steps: [browse], min: 99.9%}]

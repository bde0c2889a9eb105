# Expected: fail. Without the local replica, the 30 % of checkouts from Europe take 10 x 92 ms = 0.9 s, against a p99 of 300 ms.
version: 1
name: gate drops a p99
defaults: neutral
run: {from: 2027-03-01 10:00, to: 5min}
client: {retries: 0}
regions: [{id: us, users: 70%, campuses: [us-a]}, {id: eu, users: 30%, campuses: [eu-a]}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 45ms}]
traffic:
  page: {background: [{from: 0s, to: 5min, rate: 15/s}]}
  checkout: {background: [{from: 0s, to: 5min, rate: 0.8/s}]}
requests:
  page: {does: [call: web/page]}
  checkout: {does: [call: web/checkout]}
services:
  web:
    servers: {us: 2, eu: 2}
    threads: 100
    cores: 2
    does: {page: [logic: 5ms], checkout: [logic: 5ms, {call: db/get, from: nearest, times: 10}]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 1s}}
databases:
  db: {primary: us-a, replicas: [{in: eu-a}], cores: 4, reads: {get: [logic: 2ms]}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: checkout, clock: service, max: 300ms}
failures: {survive: [replica/db.eu-a/down]}

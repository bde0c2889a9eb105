# Measured on PostgreSQL 15.18: 84 and 86 ms.
# Each budget's id is its right verdict.
version: 1
name: 5c-stale-sync-slow-replay
defaults: neutral
run: {from: 2026-11-27 20:00, to: 30s}
client: {retries: 0}
network: {campusDelay: 0.1ms}
regions: [{id: a, users: 100%, campuses: [a-1]}, {id: b, users: 0%, campuses: [b-1]}]
lines:
  - {id: ab, between: [a, b], bandwidth: 1Gbps, delay: 40ms}
traffic:
  write: {background: [{from: 0s, to: 30s, rate: 20/s}]}
requests: {write: {does: [call: web/write]}}
services:
  web:
    servers: {a: 1}
    threads: none
    does: {write: [call: db/put]}
    calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}
databases:
  db:
    primary: a-1
    replicas: [{in: b-1, sync: true, lag: 500ms}]
    maxConnections: 97
    writes: {put: [wait: 3ms]}
budgets:
  - {id: must-pass, figure: latency, step: write, clock: service, quantile: 50%, when: {from: 2s, to: 30s}, max: 100ms}
  - {id: must-fail, figure: latency, step: write, clock: service, quantile: 50%, when: {from: 2s, to: 30s}, max: 75ms}

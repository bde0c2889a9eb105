# Measured on PostgreSQL 15.18: 124 and 127 ms.
# Each budget's id is its right verdict.
version: 1
name: 3a-any-one
defaults: neutral
run: {from: 2026-11-27 20:00, to: 30s}
client: {retries: 0}
network: {campusDelay: 0.1ms}
regions: [{id: a, users: 100%, campuses: [a-1]}, {id: b, users: 0%, campuses: [b-1]}, {id: c, users: 0%, campuses: [c-1]}]
lines:
  - {id: ab, between: [a, b], bandwidth: 1Gbps, delay: 20ms}
  - {id: ac, between: [a, c], bandwidth: 1Gbps, delay: 60ms}
  - {id: bc, between: [b, c], bandwidth: 1Gbps, delay: 60ms}
traffic:
  write: {background: [{from: 0s, to: 30s, rate: 20/s}]}
  read: {background: [{from: 0s, to: 30s, rate: 30/s}]}
requests: {write: {does: [call: web/write]}, read: {does: [call: web/read]}}
services:
  web:
    servers: {a: 1}
    threads: none
    does: {write: [call: db/put], read: [call: db/get]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}
databases:
  db:
    primary: a-1
    replicas: [{in: b-1, sync: true}, {in: c-1, sync: true}]
    maxConnections: 97
    reads: {get: [wait: 1ms]}
    writes: {put: [wait: 3ms]}
faults:
  - {kind: loseIdc, idc: b-1, at: 10s}
budgets:
  - {id: must-pass, figure: latency, step: write, clock: service, quantile: 50%, when: {from: 11s, to: 30s}, max: 140ms}
  - {id: must-fail, figure: latency, step: write, clock: service, quantile: 50%, when: {from: 11s, to: 30s}, max: 110ms}

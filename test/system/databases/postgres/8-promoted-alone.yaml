# Measured on PostgreSQL 15.18: 0 %, with the same settings on both servers.
# Each budget's id is its right verdict.
version: 1
name: 8-promoted-alone
defaults: neutral
run: {from: 2026-11-27 20:00, to: 45s}
client: {retries: 0}
network: {campusDelay: 0.1ms}
regions: [{id: a, users: 100%, campuses: [a-1]}, {id: b, users: 0%, campuses: [b-1]}]
lines:
  - {id: ab, between: [a, b], bandwidth: 1Gbps, delay: 40ms}
traffic:
  write: {background: [{from: 0s, to: 45s, rate: 20/s}]}
  read: {background: [{from: 0s, to: 45s, rate: 30/s}]}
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
    replicas: [{in: b-1, sync: true}]
    failover: 5s
    maxConnections: 97
    reads: {get: [wait: 1ms]}
    writes: {put: [wait: 3ms]}
faults:
  - {kind: loseServers, service: db, servers: 1, at: 10s}
budgets:
  - {id: must-fail, figure: availability, steps: [write], when: {from: 19s, to: 32s}, min: 50%}

# Measured on PostgreSQL 15.18: 0 %. `cancel: true` stands for statement_timeout.
# Each budget's id is its right verdict.
version: 1
name: 2c-held-statement-timeout
defaults: neutral
run: {from: 2026-11-27 20:00, to: 40s}
client: {retries: 0}
network: {campusDelay: 0.1ms, resend: none} # a proxy held the bytes, so TCP did not back off
regions: [{id: a, users: 100%, campuses: [a-1]}, {id: b, users: 0%, campuses: [b-1]}]
lines:
  - {id: ab, between: [a, b], bandwidth: 1Gbps, delay: 40ms}
routes: [{id: to-b, between: [a, b], lines: [ab], hello: {every: 100ms, dead: 3}, switchTime: 1ms}]
traffic:
  write: {background: [{from: 0s, to: 40s, rate: 20/s}]}
  read: {background: [{from: 0s, to: 40s, rate: 30/s}]}
requests: {write: {does: [call: web/write]}, read: {does: [call: web/read]}}
services:
  web:
    servers: {a: 1}
    threads: none
    does: {write: [call: db/put], read: [call: db/get]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s, cancel: true}}
databases:
  db:
    primary: a-1
    replicas: [{in: b-1, sync: true}]
    maxConnections: 97
    reads: {get: [wait: 1ms]}
    writes: {put: [wait: 3ms]}
faults:
  - {kind: cutLine, line: ab, at: 10s, for: 15s}
budgets:
  - {id: must-fail, figure: availability, steps: [read], when: {from: 13s, to: 22s}, min: 50%}

# Measured on PostgreSQL 15.18: the replica in c lacks none, and should be promoted; the one in b lacks 193 and 197.
# Each budget's id is its right verdict.
# The cut ends after the primary is lost, so that the client can reach the new one.
version: 1
name: 3b-any-one-promote
defaults: neutral
run: {from: 2026-11-27 20:00, to: 40s}
client: {retries: 0}
network: {campusDelay: 0.1ms, resend: none} # a proxy held the bytes, so TCP did not back off
regions: [{id: a, users: 100%, campuses: [a-1]}, {id: b, users: 0%, campuses: [b-1]}, {id: c, users: 0%, campuses: [c-1]}]
lines:
  - {id: ab, between: [a, b], bandwidth: 1Gbps, delay: 20ms}
  - {id: ac, between: [a, c], bandwidth: 1Gbps, delay: 60ms}
  - {id: bc, between: [b, c], bandwidth: 1Gbps, delay: 60ms}
routes: [{id: to-b, between: [a, b], lines: [ab], hello: {every: 100ms, dead: 3}, switchTime: 1ms}, {id: to-c, between: [a, c], lines: [ac], hello: {every: 100ms, dead: 3}, switchTime: 1ms}, {id: b-c, between: [b, c], lines: [bc]}]
traffic:
  write: {background: [{from: 0s, to: 40s, rate: 20/s}]}
  read: {background: [{from: 0s, to: 40s, rate: 30/s}]}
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
    failover: 5s
    maxConnections: 97
    reads: {get: [wait: 1ms]}
    writes: {put: [wait: 3ms]}
faults:
  - {kind: cutLine, line: ab, at: 10s, for: 11s}
  - {kind: loseServers, service: db, servers: 1, at: 20s}
budgets:
  - {id: must-pass, figure: count, of: staleness.lostWrites, max: 20}

# Real: no acknowledged write lost, in six rounds.
version: 1
name: The primary dies
defaults: neutral
run: {from: 2026-11-27 20:00, to: 10s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 2s, rate: 50/s}]}}
regions: [{id: home, users: 100%, campuses: [main-1]}, {id: away, users: 0%, campuses: [main-2, main-3]}]
lines: [{id: link, between: [home, away], bandwidth: 1Gbps, delay: 12ms}]
requests:
  save: {does: [call: web/save]}
services:
  web:
    servers: {home: 1}
    threads: none
    does:
      save: [call: db/insert]
    calls: {db: {pool: 600, whenFull: wait, timeout: 30s}}
databases:
  db:
    primary: main-1
    replicas: [{in: main-2, sync: true}, {in: main-3, sync: true}]
    ackTimeout: 10s
    failover: 1s
    maxConnections: 1300
    writes: {insert: [wait: {lognormal: {mean: 4ms, sd: 4ms}}]}
faults:
  - {kind: loseServers, service: db, servers: 1, at: 2s}
budgets:
  - {id: must-pass-lost, figure: lostWrites, of: db, max: 0}

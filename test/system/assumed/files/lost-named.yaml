# MySQL, with its default timeout, lost 638 acknowledged writes.
version: 1
name: Cut off for 13 s, then the primary dies; ackTimeout left out
defaults: neutral
run: {from: 2026-11-27 20:00, to: 35s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 15s, rate: 50/s}]}}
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
    calls: {db: {pool: 700, whenFull: wait, timeout: 30s}}
databases:
  db:
    primary: main-1
    replicas: [{in: main-2, sync: true}, {in: main-3, sync: true}]
    failover: 15s
    maxConnections: 1300
    writes: {insert: [wait: {lognormal: {mean: 4ms, sd: 4ms}}]}
faults:
  - {kind: cutLine, line: link, at: 2s, for: 14s}
  - {kind: loseServers, service: db, servers: 1, at: 15s}
budgets:
  - {id: generous, figure: lostWrites, of: db, max: 798}
  - {id: kept, figure: lostWrites, of: db, max: 478}

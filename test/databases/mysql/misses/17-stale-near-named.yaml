# Real: 4 % (MySQL 5.7), 20 % (MySQL 9.6), 8 % (MariaDB) of the reads from a replica are stale.
version: 1
name: A read right after the write, replicas nearby
defaults: neutral
run: {from: 2026-11-27 20:00, to: 10s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 10s, rate: 50/s}]}}
regions: [{id: home, users: 100%, campuses: [main-1]}, {id: away, users: 0%, campuses: [main-2, main-3]}]
lines: [{id: link, between: [home, away], bandwidth: 1Gbps, delay: 1.5ms}]
requests:
  save: {does: [call: web/save]}
services:
  web:
    servers: {home: 1}
    threads: none
    does:
      save: [call: db/insert, {call: db/row, from: replica}]
    calls: {db: {pool: 600, whenFull: wait, timeout: 30s}}
databases:
  db:
    primary: main-1
    replicas: [{in: main-2, sync: true}, {in: main-3, sync: true}]
    ackTimeout: 10s
    maxConnections: 1300
    reads: {row: [wait: 2.6ms]}
    writes: {insert: [wait: {lognormal: {mean: 4ms, sd: 4ms}}]}
budgets:
  - {id: must-pass-stale, figure: staleReads, of: db, max: 25%}
  - {id: must-fail-stale, figure: staleReads, of: db, max: 1%}

# Real: 96 % of the reads from a replica are stale; lag 9.3 s (7.8 to 11.4).
version: 1
name: A burst beyond the applier
defaults: neutral
run: {from: 2026-11-27 20:00, to: 30s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 2s, rate: 5/s}, {from: 2s, to: 10s, rate: 50/s}, {from: 10s, to: 12s, rate: 5/s}]}}
regions: [{id: home, users: 100%, campuses: [main-1]}, {id: away, users: 0%, campuses: [main-2, main-3]}]
lines: [{id: link, between: [home, away], bandwidth: 1Gbps, delay: 12ms}]
requests:
  save: {does: [call: web/save], then: [{request: show, after: 100ms}]}
  show: {does: [call: web/show]}
services:
  web:
    servers: {home: 1}
    threads: none
    does:
      save: [call: db/insert]
      show: [{call: db/row, from: replica}]
    calls: {db: {pool: 30, whenFull: wait, timeout: 30s}}
databases:
  db:
    primary: main-1
    replicas: [{in: main-2, sync: true, applyRate: 24/s}, {in: main-3, sync: true, applyRate: 24/s}]
    ackTimeout: 10s
    maxConnections: 1300
    reads: {row: [wait: 2.6ms]}
    writes: {insert: [wait: {lognormal: {mean: 45ms, sd: 4ms}}]}
budgets:
  - {id: must-fail-stale, figure: staleReads, of: db, steps: [show], max: 72%}
  - {id: must-pass-lag, figure: lag, of: db, max: 11660ms}
  - {id: must-fail-lag, figure: lag, of: db, max: 7000ms}

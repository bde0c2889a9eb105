# Real: mean 2.6 s, p99 10 s; nothing fails.
version: 1
name: Both replicas frozen for 14 s
defaults: neutral
run: {from: 2026-11-27 20:00, to: 20s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 20s, rate: 30/s}]}}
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
    maxConnections: 1300
    writes: {insert: [wait: {lognormal: {mean: 4ms, sd: 4ms}}]}
faults:
  - {kind: grayService, service: db, replica: 1, frozen: true, at: 2s, for: 14s}
  - {kind: grayService, service: db, replica: 2, frozen: true, at: 2s, for: 14s}
budgets:
  - {id: must-pass-mean, figure: meanLatency, step: save, clock: service, max: 3270ms}
  - {id: must-fail-mean, figure: meanLatency, step: save, clock: service, max: 1960ms}

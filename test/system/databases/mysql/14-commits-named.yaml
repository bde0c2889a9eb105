# Real: p50 35 ms (32 to 38).
version: 1
name: 80 semi-synchronous commits a second
defaults: neutral
run: {from: 2026-11-27 20:00, to: 10s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 10s, rate: 80/s}]}}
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
budgets:
  - {id: must-pass-p50, figure: latency, step: save, clock: service, quantile: 50%, max: 43.6ms}
  - {id: must-fail-p50, figure: latency, step: save, clock: service, quantile: 50%, max: 26.2ms}

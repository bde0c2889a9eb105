# A cause of few losses is no minor one if the outage would have ended without it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      keys: services.db.maxConnections
      facts: {has: {kind: role, text: "*recovery*"}, none: {kind: ended}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 6min, scale: 1/1}
traffic:
  page:
    background: [{from: 0s, to: 6min, rate: 40/s}]
    rounds:
      - name: tv spot
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 120/s}, {after: 3min, rate: 100/s}, {after: 4min, rate: 0/s}]
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
requests:
  page: {does: [{call: web}]}
services:
  web:
    servers: 2
    threads: 30
    cores: 1
    start: {takes: 45s}
    scaling: {min: 2, max: 12, target: 70%}
    does: [{logic: 25ms}, {call: db}]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}
  db: {threads: none, cores: 4, maxConnections: 45, does: [{logic: {exponential: 8ms}}]}
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: page, max: 1s}

# A limit on connections as a cause says that the scale-up ran into it.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    causes: {keys: services.db.maxConnections}
    notes: {code: why, text: "*autoscaler*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic:
  page:
    background: [{from: 0s, to: 5min, rate: 25/s}]
    rounds:
      - name: promo
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 70/s}, {after: 150s, rate: 70/s}, {after: 160s, rate: 0/s}]
requests: {page: {does: [{call: web}]}}
services:
  web:
    servers: 4
    threads: 30
    cores: 1
    does: [{logic: 55ms}, {call: db}]
    calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}
    start: {takes: 15s}
    scaling: {min: 4, max: 12, target: 60%}
  db: {threads: none, maxConnections: 97, does: [{wait: 10ms}]}

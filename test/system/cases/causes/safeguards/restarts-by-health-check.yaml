# Restarts by a health check are a cause if they prolong an outage, and several servers are not told as one.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: services.app.health.restart}
    timeline: {event: health, text: "*ervers of * restarted"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 2s, cellular: 2s}}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {get: {does: [call: app]}}
services:
  app:
    servers: 3
    threads: 8
    health: {every: 2s, timeout: 1s, failures: 3, answeredBy: threads, restart: true}
    start: {takes: 25s}
    does: [call: db]
  db: {threads: none, does: [wait: 4ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 10s, for: 12s}]
budgets: [{id: up, figure: availability, min: 99%}]

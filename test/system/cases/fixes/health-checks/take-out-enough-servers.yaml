# Health checks are allowed to take out all servers that a fault has taken.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {set: {services.web.health.outMax: 50%}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {page: {does: [call: web], timeout: 2s}}
services: {web: {servers: 6, threads: 30, health: {every: 1s, outMax: 20%}, does: [logic: 20ms]}}
faults: [{kind: loseServers, service: web, servers: 2, at: 10s}]
budgets: [{id: up, figure: availability, min: 95%}]

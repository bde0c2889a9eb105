# Faster health checks with a few more servers come before twice the servers.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.web.health.*, set: {services.web.servers: 5}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {read: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {read: {timeout: 4s, does: [call: web]}}
services: {web: {servers: 4, threads: 16, cores: 1, queue: 100, does: [logic: 27ms]}}
faults: [{kind: loseServers, service: web, servers: 2, at: 10s, for: 45s}]
budgets: [{id: reads, figure: availability, min: 92%}]

# Empty caches are named beside a deployment, and a size that was only lucky is not advised.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: services.web.calls.cms.cache.location}
    fixes:
      has: {keys: services.web.calls.cms.cache.location, meets: up}
      none: {keys: "*.cores"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 40/s}]}
requests:
  page: {does: [{call: web}]}
services:
  web:
    servers: 4
    threads: 20
    cores: 2
    start: {takes: 5s}
    does: [{logic: 5ms}, {call: cms}]
    calls: {cms: {timeout: 1s, cache: {hit: 95%, entries: 300, location: server}}}
  cms: {threads: 8, cores: 1, does: [{logic: 60ms}]}
faults:
  - {kind: restartServers, service: web, maxSurge: 4, maxUnavailable: 0, at: 40s, name: deploy}
budgets:
  - {id: up, figure: availability, min: 99.5%}

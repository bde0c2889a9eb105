# In a load test, a lost server is the cause of losses, and the cores limit the rate.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: services.es.servers}
      - {keys: faults.loseServers.off, fewer: unanswered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1}
traffic: {search: {closed: {clients: 60, think: 500ms}}}
requests: {search: {does: [call: api]}}
services:
  api: {servers: 2, threads: 10, cores: 2, does: [logic: 5ms, call: es]}
  es: {servers: 3, threads: 4, cores: 2, does: [logic: {lognormal: {median: 50ms, p99: 400ms}}]}
faults: [{kind: loseServers, service: es, servers: 1, at: 40s, for: 40s}]
budgets: [{id: throughput, figure: goodput, steps: [search], min: 80/s}]

# A balancer or a limit that makes a fault worse is a cause, too.
# Variant: connection limit.
x-expect:
  - ask: why
    verdict: missed
    causes: {keys: services.pg.maxConnections}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {read: {background: [{from: 0s, to: 3min, rate: 80/s}]}}
requests: {read: {does: [{call: app}]}}
services:
  app:
    servers: 5
    threads: 8
    cores: 2
    queue: 50
    health: {every: 10s}
    start: {takes: 15s}
    does: [{logic: 20ms}, {call: pg}]
    calls: {pg: {pool: 10, whenFull: wait, timeout: 3s}}
  pg: {threads: none, cores: 4, maxConnections: 50, does: [{logic: 12ms}]}
faults: [{kind: restartServers, service: app, at: 1min, drain: 30s}]
budgets: [{id: up, figure: availability, min: 99.5%}]

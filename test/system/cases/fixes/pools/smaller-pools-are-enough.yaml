# If smaller pools are enough for a connection limit, no servers are advised.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: services.app.calls.pg.pool, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic: {api: {background: [{from: 0s, to: 5min, rate: 20/s}, {from: 60s, to: 240s, rate: 38/s}]}}
requests: {api: {does: [{call: app}]}}
services:
  app:
    servers: 3
    threads: 50
    cores: 1
    start: {takes: 20s}
    scaling: {by: cores, target: 50%, min: 3, max: 10}
    does: [{logic: 55ms}, {call: pg}]
    calls: {pg: {pool: 20, whenFull: wait, timeout: 3s}}
  pg: {threads: none, maxConnections: 97, does: [{wait: 10ms}]}
budgets: [{id: up, figure: availability, min: 99.9%}]

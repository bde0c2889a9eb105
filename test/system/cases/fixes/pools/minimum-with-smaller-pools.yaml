# A minimum of servers whose pools exceed a connection limit comes with smaller pools.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: [services.portal.scaling.min, services.portal.calls.db.pool], notes: includes}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, drain: 20s, scale: 1/1}
traffic: {result: {background: [{from: 0s, to: 2min, rate: 10/s}, {from: 30s, to: 90s, rate: 45/s}]}}
requests: {result: {does: [{call: portal}]}}
services:
  portal:
    servers: 2
    cores: 1
    threads: 30
    start: {takes: 60s}
    scaling: {target: 70%, min: 2, max: 6}
    does: [{logic: 60ms}, {call: db}]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}
  db: {threads: none, cores: 2, maxConnections: 45, does: [{logic: 10ms}]}
budgets: [{id: up, figure: availability, min: 99%}]

# A fix is tried with the smaller one of two sizes that do not meet the goal alone.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.web.servers: 4}, keys: services.web.health.passive}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic:
  read:
    background: [{from: 0s, to: 1min, rate: 20/s}, {from: 1min, to: 3min, rate: 95/s}, {from: 3min, to: 4min, rate: 20/s}]
requests: {read: {does: [{call: web}]}}
services:
  web:
    servers: 3
    cores: 2
    threads: 30
    overload: {kind: concurrencyLimit, limit: 20}
    does: [{logic: 50ms}, {call: cms}]
    calls: {cms: {timeout: 1s, cache: {hit: 95%, entries: 100}}}
  cms: {cores: 2, threads: 10, does: [{logic: 60ms}]}
faults: [{kind: loseServers, service: web, servers: 1, at: 90s, for: 90s}]
budgets: [{id: up, figure: availability, min: 99%}]

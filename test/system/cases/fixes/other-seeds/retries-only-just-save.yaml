# A goal that retries only just save is not said to be met if users retry.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.app.health.needs, unsure: search-up, notes: unsettled}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic: {search: {background: [{from: 0s, to: 4min, rate: 20/s}]}, hours: {background: [{from: 0s, to: 4min, rate: 20/s}]}}
requests: {search: {does: [{call: app/search}]}, hours: {does: [{call: app/hours}]}}
services:
  app:
    servers: 3
    threads: 30
    start: {takes: 50s}
    health: {every: 5s, failures: 2, needs: db, restart: true, whenMore: askNone}
    does: {search: [{logic: 10ms}, {call: db}], hours: [{logic: 3ms}]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 1s}}
  db: {threads: none, cores: 2, does: [{logic: 15ms}]}
faults: [{kind: grayService, service: db, frozen: true, at: 1min, for: 20s}]
budgets:
  - {id: hours-up, figure: availability, steps: [hours], min: 99.9%}
  - {id: search-up, figure: availability, steps: [search], min: 90%}

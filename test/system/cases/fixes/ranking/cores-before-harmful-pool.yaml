# If a larger pool loses most requests of one kind, more cores of the database come first.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.db.cores}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic:
  crud: {background: [{from: 0s, to: 4min, rate: 35/s}]}
  report: {background: [{from: 0s, to: 4min, rate: 0.1/s}, {from: 60s, to: 150s, rate: 1.5/s}]}
requests: {crud: {does: [{call: app/crud}]}, report: {timeout: 60s, retries: 0, does: [{call: app/report}]}}
services:
  app:
    servers: 2
    threads: 32
    cores: 2
    does: {crud: [{logic: 5ms}, {call: db/small}], report: [{logic: 30ms}, {call: db/big}]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 30s}}
  db: {threads: none, cores: 4, does: {small: [{logic: 8ms}], big: [{logic: 3s}]}}
budgets: [{id: fast, figure: latency, step: crud, quantile: 95%, max: 500ms}]

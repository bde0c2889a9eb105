# A change with which most requests of a rare kind fail shows that harm, and comes after a harmless fix.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first:
        - {keys: traffic.export.background.0.rate, more: []}
        - {keys: services.db.cores}
        - {keys: services.app.calls.db.pool, more: unanswered export}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic:
  dashboard: {background: [{from: 0s, to: 3min, rate: 40/s}]}
  export: {background: [{from: 50s, to: 110s, rate: 1.5/s}]}
requests:
  dashboard: {does: [call: app/dash]}
  export: {core: false, timeout: 60s, retries: 0, does: [call: app/export]}
services:
  app:
    servers: 2
    threads: 60
    cores: 4
    does: {dash: [logic: 8ms, call: db/small], export: [logic: 50ms, call: db/big]}
    calls: {db: {pool: 8, whenFull: wait, timeout: 30s}}
  db: {is: database, threads: none, cores: 4, maxConnections: 100, does: {small: [logic: 12ms], big: [logic: 4s]}}
budgets:
  - {id: dash-fast, figure: latency, step: dashboard, max: 1s}
  - {id: dash-up, figure: availability, steps: [dashboard], min: 99.9%}

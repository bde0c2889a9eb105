# If a pool and its database are both too small, both are the cause, and the caller gets no more servers.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: [services.db.threads, services.api.calls.db.pool]}
    fixes:
      has: {keys: [services.api.calls.db.pool, services.db.servers]}
      none: {keys: services.api.servers}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {list: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {list: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, does: [logic: 3ms, call: db], calls: {db: {pool: 2, whenFull: wait, timeout: 2s}}}
  db: {servers: 1, threads: 4, does: [wait: 40ms]}
budgets: [{id: up, figure: availability, min: 99.9%}]

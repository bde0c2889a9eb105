# A larger pool is advised instead of servers that help only with their pools.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      has: {keys: services.app.calls.db.pool}
      none: {keys: services.app.servers}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  api: {background: [{from: "08:00", to: "08:04", rate: 40/s}]}
  export: {background: [{from: "08:01", to: "08:03", rate: 1/s}]}
requests:
  api: {does: [call: app/api]}
  export: {core: false, timeout: 60s, does: [call: app/export]}
services:
  app:
    servers: 2
    threads: 40
    cores: 2
    does: {api: [logic: 8ms, call: db/get], export: [logic: 50ms, call: db/scan]}
    calls: {db: {pool: 6, whenFull: wait}}
  db: {threads: none, cores: 8, does: {get: [logic: 5ms], scan: [wait: {lognormal: {median: 9s, p99: 25s}}]}}
budgets: [{id: fast, figure: latency, step: api, clock: service, max: 300ms}]

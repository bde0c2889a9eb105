# A pool that is too small is the cause, not its caller or its callee.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.calls.db.pool, changes: 1}
    timeline: {event: overload, text: "*connection to db*"}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 115/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: 50, does: [logic: 1ms, call: db], calls: {db: {pool: 5, whenFull: wait}}}
  db: {servers: 1, threads: 200, does: [wait: 50ms]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]

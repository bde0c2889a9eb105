# If several services wait for connections of the same pool, the run names this pool.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.shop.calls.db.pool}
    timeline: {event: overload, text: "*shop, * connection to db"}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 115/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 3, threads: 20, does: [call: shop]}
  shop: {servers: 1, threads: 50, does: [logic: 1ms, call: db], calls: {db: {pool: 5, whenFull: wait}}}
  db: {servers: 1, threads: 200, does: [wait: 50ms]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]

# More servers come with smaller pools if their database takes no more connections.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: [services.web.servers, services.web.calls.pg.pool], notes: includes}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 150/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, cores: 1, queue: 20, does: [logic: 32ms, call: pg], calls: {pg: {pool: 20, whenFull: wait, timeout: 3s}}}
  pg: {threads: none, maxConnections: 81, does: [wait: 3ms]}
budgets: [{id: up, figure: availability, min: 99.9%}]

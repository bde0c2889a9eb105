# If smaller pools are not enough, the fix is a higher limit on connections.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.db.maxConnections: 40}, hasCondition: true, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 15/s}, {from: 20s, to: 40s, rate: 45/s}]}}
requests: {order: {does: [call: web]}}
services:
  web: {servers: 4, threads: 30, does: [call: db], calls: {db: {pool: 10, whenFull: wait, timeout: 1s}}}
  db: {threads: none, maxConnections: 8, does: [wait: 200ms]}
budgets: [{id: up, figure: availability, min: 99%}]

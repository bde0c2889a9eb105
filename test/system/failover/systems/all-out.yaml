# HAProxy answers 503 while all servers are out, also for pages that need no database.
version: 1
name: HAProxy's checks ask the database
defaults: neutral
run: {from: 2026-03-02 09:00, to: 1min}
traffic:
  page: {background: [{rate: 20/s}]}
  order: {background: [{rate: 2/s}]}
requests:
  page: {does: [call: web/page], retries: 0}
  order: {does: [call: web/order], retries: 0}
services:
  web:
    servers: 3
    threads: 50
    health: {every: 4s, timeout: 2s, failures: 3, successes: 2, needs: db, whenMore: askNone}
    does: {page: [logic: 5ms], order: [call: db]}
    calls: {db: {timeout: 1s}}
  db: {threads: 50, does: [wait: 2ms]}
faults:
  - {kind: loseServers, service: db, at: 10s, for: 30s}
budgets:
  - {id: pages, figure: availability, steps: [page], min: 99%}

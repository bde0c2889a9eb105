version: 1
name: Pool with waiting calls
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 1, threads: 20, does: [call: db], calls: {db: {pool: 5, whenFull: wait}}}
  db: {servers: 2, threads: 100, does: [wait: 30ms]}
actions: [{set: services.web.calls.db.pool, to: 50, at: 40s}]
faults:
  - {kind: degradeCalls, from: web, to: db, loss: 100%, at: 10s, for: 2s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

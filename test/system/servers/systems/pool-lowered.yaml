version: 1
name: Pool lowered
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, does: [call: db], calls: {db: {pool: 10, whenFull: fail}}}
  db: {servers: 1, threads: 100, maxConnections: 20, does: [wait: 5ms]}
actions: [{set: services.web.calls.db.pool, to: 5, at: 30s}]
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

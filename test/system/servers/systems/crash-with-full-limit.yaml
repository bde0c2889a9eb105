version: 1
name: Crash with full limit
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, does: [wait: 50ms, call: db], overload: {kind: concurrencyLimit, limit: 20}}
  db: {servers: 2, threads: 100, does: [wait: 5ms]}
faults:
  - {kind: lockTable, service: db, at: 10s, for: 15s}
  - {kind: loseServers, service: web, at: 20s, for: 5s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

version: 1
name: Batches after freeze
defaults: neutral
run: {to: 70s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, does: [wait: 300ms, call: db], health: {every: 1s}, calls: {db: {pool: 5, whenFull: fail}}}
  db: {servers: 1, threads: 50, maxConnections: 10, does: [wait: 5ms]}
faults:
  - {kind: grayService, service: web, servers: 1, frozen: true, at: 5s}
  - {kind: restartServers, service: web, batches: 2, at: 10s, for: 40s}
budgets:
  - {id: up, figure: availability, when: {from: 55s, to: 70s}, min: 95%}

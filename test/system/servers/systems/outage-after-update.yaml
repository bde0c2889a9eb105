version: 1
name: Outage after update
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, does: [call: db], calls: {db: {pool: 10, whenFull: fail}}}
  db: {servers: 1, threads: 100, maxConnections: 40, does: [wait: 5ms]}
actions: [{set: services.web.servers, to: 4, at: 50s}]
faults:
  - {kind: restartServers, service: web, at: 10s}
  - {kind: loseServers, service: web, at: 20s, for: 2s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

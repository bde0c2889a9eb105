version: 1
name: Overlapping outages
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, start: {takes: 5s}, does: [call: db], calls: {db: {pool: 10, whenFull: fail}}}
  db: {servers: 1, threads: 100, maxConnections: 20, does: [wait: 5ms]}
actions: [{set: services.web.servers, to: 3, at: 50s}]
faults:
  - {kind: loseServers, service: web, at: 20s, for: 2s}
  - {kind: loseServers, service: web, at: 21s, for: 2s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

version: 1
name: Two crashes
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, does: [wait: 50ms], health: {every: 1s}}
faults:
  - {kind: loseServers, service: web, servers: 1, at: 10s}
  - {kind: loseServers, service: web, servers: 1, at: 30s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

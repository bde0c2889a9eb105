version: 1
name: Scale up after crash
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 20, does: [wait: 50ms], health: {every: 1s}}
actions: [{set: services.web.servers, to: 1, at: 20s}, {set: services.web.servers, to: 2, at: 30s}]
faults: [{kind: loseServers, service: web, servers: 2, at: 10s}]
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

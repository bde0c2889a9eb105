version: 1
name: Batches after action
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, does: [wait: 50ms]}
actions: [{set: services.web.servers, to: 4, at: 5s}]
faults:
  - {kind: restartServers, service: web, batches: 1, at: 30s, for: 30s}
budgets:
  - {id: up, figure: availability, when: {from: 30s, to: 60s}, min: 95%}

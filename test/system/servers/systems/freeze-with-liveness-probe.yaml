version: 1
name: Freeze with liveness probe
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 1, threads: 100, does: [wait: 100ms], health: {every: 1s, restart: true}}
faults:
  - {kind: grayService, frozen: true, service: web, servers: 1, at: 10s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

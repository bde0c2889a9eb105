version: 1
name: Scale down after crash
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, does: [wait: 50ms], health: {every: 1s}, scaling: {min: 2, max: 8, calm: 45s}}
faults:
  - {kind: loseServers, service: web, servers: 2, at: 10s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}

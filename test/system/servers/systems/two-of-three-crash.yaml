version: 1
name: Two of three crash
defaults: neutral
client: {retries: 0}
requests: {page: {does: [call: web]}}
run: {to: 2min}
traffic: {page: {background: [{rate: 30/s}]}}
services:
  web: {servers: 3, threads: 10, cores: 1, health: {every: 1s}, does: [logic: 50ms]}
faults:
  - {kind: loseServers, service: web, servers: 1, at: 10s}
  - {kind: loseServers, service: web, servers: 1, at: 30s}
budgets: [{id: up, figure: availability, when: {from: 1min}, min: 95%}]

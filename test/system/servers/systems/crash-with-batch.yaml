version: 1
name: Crash with batch
defaults: neutral
run: {to: 70s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, does: [wait: 1s], start: {takes: 2s}, health: {every: 200ms, timeout: 100ms}}
faults:
  - {kind: restartServers, service: web, batches: 2, at: 30s, for: 40s}
  - {kind: loseServers, service: web, servers: 1, at: 30s, for: 10s}
  - {kind: restartServers, service: web, batches: 1, at: 15s, for: 2s, "off": true}
budgets:
  - {id: up, figure: availability, when: {from: 33s, to: 39s}, min: 95%}

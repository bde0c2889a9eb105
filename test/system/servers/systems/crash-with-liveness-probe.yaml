version: 1
name: Crash with liveness probe
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 1, threads: 100, start: {slower: 3, for: 60s}, does: [wait: 100ms], health: {every: 1s, restart: true}}
faults:
  - {kind: loseServers, service: web, at: 10s, for: 10s}
budgets:
  - {id: fast, figure: meanLatency, step: get, clock: service, when: {from: 30s, to: 60s}, max: 400ms}

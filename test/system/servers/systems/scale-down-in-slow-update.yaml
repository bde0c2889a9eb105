version: 1
name: Scale down in slow update
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, does: [wait: 50ms], start: {takes: 10s}, overload: {kind: tokenBucket, rate: 4/s, burst: 5}}
actions: [{set: services.web.servers, to: 3, at: 15s}]
faults:
  - {kind: restartServers, service: web, maxSurge: 1, maxUnavailable: 0, at: 10s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 70%}

version: 1
name: Update during batches
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, does: [wait: 50ms], start: {takes: 5s}, overload: {kind: tokenBucket, rate: 2/s, burst: 5}}
faults:
  - {kind: restartServers, service: web, batches: 2, at: 10s, for: 40s}
  - {kind: restartServers, service: web, at: 12s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 50%}

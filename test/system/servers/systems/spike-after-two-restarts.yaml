version: 1
name: Spike after two restarts
defaults: neutral
client: {retries: 0}
requests: {page: {does: [call: web]}}
run: {to: 4min}
traffic: {page: {background: [{rate: 5/s}, {from: 2min, to: 3min, rate: 18/s}]}}
services:
  web: {servers: 4, threads: 5, queue: 5, cores: 1, start: {takes: 5s}, does: [logic: 220ms]}
faults:
  - {kind: restartServers, service: web, batches: 2, at: 10s, for: 1min}
  - {kind: restartServers, service: web, at: 15s}
budgets: [{id: up, figure: availability, when: {from: 2min, to: 3min}, min: 95%}]

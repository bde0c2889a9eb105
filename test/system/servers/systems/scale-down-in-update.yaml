version: 1
name: Scale down in update
defaults: neutral
client: {retries: 0}
requests: {page: {does: [call: web]}}
run: {to: 4min}
traffic: {page: {background: [{rate: 10/s}, {from: 2min, to: 3min, rate: 13/s}]}}
services:
  web: {servers: 8, threads: 5, queue: 5, cores: 1, start: {takes: 10s}, does: [logic: 220ms]}
faults: [{kind: restartServers, service: web, at: 10s}]
actions: [{set: services.web.servers, to: 4, at: 15s}]
budgets: [{id: up, figure: availability, when: {from: 2min, to: 3min}, min: 95%}]

version: 1
name: Batches after autoscaling
defaults: neutral
client: {retries: 0}
requests: {page: {does: [call: web]}}
run: {to: 4min}
traffic: {page: {background: [{rate: 28/s}]}}
services:
  web:
    servers: 2
    threads: 10
    queue: 10
    cores: 1
    scaling: {min: 2, max: 8, target: 50%, every: 5s}
    start: {takes: 5s}
    does: [logic: 200ms]
faults: [{kind: restartServers, service: web, batches: 2, at: 2min, for: 1min}]
budgets: [{id: up, figure: availability, when: {during: restartServers}, min: 95%}]

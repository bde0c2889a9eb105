# Kubernetes 1.34 stayed at 6 ready pods in such a system, while 12 more were pending.
version: 1
name: A hard zone spread
defaults: neutral
run: {to: 90s}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {retries: 0}
access: {failover: 0s}
traffic:
  page: {background: [{rate: 5/s}, {from: 20s, rate: 15/s}]}
  help: {background: [{rate: 5/s}]}
requests:
  page: {does: [call: web]}
  help: {does: [call: docs]}
services:
  web:
    threads: 100
    cores: 1
    start: {takes: 5s}
    health: {every: 1s}
    scaling: {min: 6, max: 24, request: 500m, target: 70%}
    pod: {maxSkew: 1}
    does: [logic: 200ms]
  docs: {servers: 3, threads: 10, health: {every: 1s}, does: [logic: 1ms]}
faults: [{kind: loseIdc, idc: c, at: 5s}]
budgets:
  - {id: pages, figure: availability, steps: [page], min: 90%, when: {from: 60s, to: 90s}}
  - {id: help, figure: availability, steps: [help], min: 90%, when: {from: 60s, to: 90s}}

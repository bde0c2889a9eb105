version: 1
name: Slow calls beside consumers
defaults: neutral
run: {to: 90s}
client: {retries: 0}
requests: {get: {does: [call: web]}, put: {does: [write: 1, publish: jobs]}}
traffic: {get: {background: [{rate: 5/s}]}, put: {background: [{rate: 10/s}]}}
queues: {jobs: {consumers: 2, calls: web}}
services: {web: {servers: 2, threads: 20, does: [wait: 5ms]}}
faults: [{kind: degradeCalls, from: access, to: web, delay: 1s, at: 20s, for: 60s}]
budgets:
  - {id: fresh, figure: queueAge, max: 10s}

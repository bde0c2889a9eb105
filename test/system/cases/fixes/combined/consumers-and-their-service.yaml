# Consumers and the service that they shield are enlarged together.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: [queues.jobs.consumers, services.coder.servers]}
    fixes: {keys: [queues.jobs.consumers, services.coder.servers]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {upload: {background: [{from: 0s, to: 4min, rate: 5/s}]}}
requests: {upload: {does: [publish: jobs]}}
services: {coder: {servers: 4, threads: 4, cores: 2, does: [logic: {exponential: 2s}]}}
queues: {jobs: {consumers: 8, calls: coder}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 1min}]

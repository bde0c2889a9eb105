# An autoscaler adds consumers too late for a step, and a higher minimum is the fix.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: queues.jobs.scaling.min}
    fixes:
      only: {keys: [queues.jobs.scaling.min, queues.jobs.consumers]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 50s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{rate: 30/s}]}}
requests: {buy: {does: [publish: jobs]}}
queues: {jobs: {serviceTime: 100ms, scaling: {min: 1, max: 10, backlog: 10}}}
budgets: [{id: lag, figure: queueAge, queue: jobs, max: 5s}]

# A goal on the age of messages says if only lost messages have missed it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    goals: {age: missed}
    notes: {code: counting, goals: age}
    causes: {keys: queues.jobs.loss}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {order: {does: [publish: jobs]}}
queues: {jobs: {consumers: 4, serviceTime: 20ms, loss: 1%}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 30s}]

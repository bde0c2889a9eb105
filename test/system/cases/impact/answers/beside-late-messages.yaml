# Slow answers that miss a goal get their cause, beside late messages without a goal.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    harm: {kind: slow, about: browse}
    causes: {keys: faults.stopConsumers.off, fewer: slow fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 30/s}]}, browse: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {order: {does: [publish: jobs]}, browse: {does: [call: db]}}
services: {db: {threads: 8, does: [wait: 100ms]}}
queues: {jobs: {consumers: {all: 32}, calls: db}}
faults: [{kind: stopConsumers, queue: jobs, at: 5s, for: 20s}]
budgets: [{id: fast, figure: latency, step: browse, clock: service, quantile: 90%, max: 250ms}]

# A fix that turns missing messages into late ones counts both apart.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.jobs.consumers, counts: {missing: 0}, more: late}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 0}
traffic: {hook: {background: [{from: 0s, to: 3min, rate: 20/s}]}, ui: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {hook: {does: [logic: 2ms, publish: jobs]}, ui: {does: [call: crm]}}
services: {crm: {servers: 2, threads: 8, cores: 1, does: [logic: {exponential: 20ms}]}}
queues: {jobs: {consumers: {all: 200}, calls: crm, visibilityTimeout: 2s, unrecognised: 100%}}
faults: [{kind: stopConsumers, queue: jobs, at: 30s, for: 50s}]
budgets:
  - {id: ui, figure: latency, step: ui, quantile: 95%, max: 500ms}
  - {id: once, figure: wrongRecords, of: jobs, max: 0}

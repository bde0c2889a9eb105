# Lost messages that no goal limits are harm, and get a cause and a fix.
x-expect:
  - ask: why
    verdict: met
    harm: {kind: missing, about: jobs}
    causes:
      first: {keys: faults.stopConsumers.off}
  - ask: cure
    verdict: met
    harm: {kind: missing, about: jobs}
    fixes:
      first: {keys: queues.jobs.depthMax}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {order: {background: [{from: 0s, to: 3min, rate: 15/s}]}}
requests: {order: {does: [call: app]}}
services: {app: {servers: 2, threads: 20, does: [logic: 10ms, publish: jobs]}}
queues: {jobs: {consumers: {all: 2}, serviceTime: 50ms, depthMax: 500, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: jobs, at: 30s, for: 80s}]
budgets: [{id: up, figure: availability, min: 99.5%}]

# Two fixes that each meet one of two missed goals are advised together.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first:
        keys: [queues.readings.depthMax, services.db.cores]
        meets: [charts, fresh]
        hasCondition: false

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  reading: {background: [{from: 0s, to: 60s, rate: 60/s}]}
  chart: {background: [{from: 0s, to: 60s, rate: 20/s}]}
requests: {reading: {does: [publish: readings]}, chart: {does: [call: db/query]}}
services:
  db: {servers: 1, threads: 32, cores: 2, does: {insert: [logic: {exponential: 18ms}], query: [logic: 20ms]}}
queues: {readings: {consumers: {all: 24}, calls: db/insert, depthMax: 500, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: readings, at: 5s, for: 15s}]
budgets:
  - {id: charts, figure: latency, step: chart, clock: service, quantile: 95%, max: 150ms}
  - {id: fresh, figure: queueAge, queue: readings, max: 1min}

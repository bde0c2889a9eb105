version: 1
name: IoT ingest
defaults: neutral
run: {from: 2026-11-27 08:00, to: 6min}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic:
  report: {background: [{rate: 50/s}]}
requests:
  report: {does: [call: ingest/report], timeout: 5s, retries: 5}
services:
  ingest:
    servers: 2
    threads: 20
    does:
      report: [logic: 2ms, publish: readings]
  workers:
    servers: 2
    threads: 2
    autoscale: {min: 2, max: 10, metric: queueDepth, target: 100, cooldown: 30s, startup: 20s}
    does:
      store: [logic: 50ms, call: tsdb/insert]
queues:
  readings: {in: [a, b], consumer: workers/store, maxLength: 100000}
databases:
  tsdb:
    primary: a
    writes: {insert: [wait: 5ms]}
faults:
  - {kind: brokerDown, queue: readings, at: "08:01", for: 1min}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fresh, figure: lag, queue: readings, max: 30s}

# Bulk inserts of 800 ms; two consumers pull up to 50 messages and wait up to 2 s for them. They stop for 20 s.
x-measured:
  broker: NATS JetStream 2.9.10
  sent: [3987, 3950, 3989]
  unconfirmed: [0, 0, 0]
  backlog: [802, 824, 816]
  p99S: [19.16, 19.01, 18.74]
  lagS: [20.31, 20.17, 19.94]
  waitS: [19.51, 19.36, 19.13]
  caughtUpS: [47.22, 48.01, 48.01]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: batches
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 40/s}]}
queues:
  jobs: {consumers: 2, batch: {size: 50, wait: 2s, serviceTime: {constant: 800ms}}}
faults:
  - {kind: stopConsumers, queue: jobs, at: 20s, for: 20s}

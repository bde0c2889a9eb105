# 20/s, and 100/s for 15 s. Prefetch 1.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [3174, 3209, 3149]
  unconfirmed: [0, 0, 0]
  backlog: [797, 924, 713]
  p99S: [15.87, 19.35, 15.75]
  lagS: [16.38, 20.06, 17.15]
  waitS: [16.01, 19.35, 16.01]
  caughtUpS: [59.31, 65.67, 60.93]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: burst
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 20/s}, {from: 20s, to: 35s, rate: 80/s}]}
queues:
  jobs: {consumers: 10, serviceTime: {exponential: 200ms}}

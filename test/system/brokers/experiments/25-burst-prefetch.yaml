# 20/s, and 100/s for 15 s, for seven consumers. Prefetch 250.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [3195, 3335, 3135]
  unconfirmed: [0, 0, 0]
  backlog: [991, 1041, 916]
  p99S: [27.98, 29.42, 25.92]
  lagS: [28.34, 29.76, 26.16]
  waitS: [28.14, 29.56, 25.97]
  caughtUpS: [94.15, 98.35, 87.67]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: burst-prefetch
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 20/s}, {from: 20s, to: 35s, rate: 80/s}]}
queues:
  jobs: {consumers: 7, serviceTime: {constant: 200ms}, prefetch: 250}

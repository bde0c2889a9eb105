# The active consumer of one of four partitions freezes; a standby waits. Heartbeat 10 s.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [1998, 2063, 2050]
  unconfirmed: [0, 0, 0]
  backlog: [111, 125, 107]
  p99S: [18.38, 20.37, 18.33]
  lagS: [19.87, 20.83, 20.93]
  waitS: [19.78, 20.74, 20.86]
  caughtUpS: [55.98, 63.06, 58.84]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: frozen-owner
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 20/s}]}
queues:
  jobs: {consumers: 8, serviceTime: {constant: 100ms}, partitions: 4, readBy: owner, sessionTimeout: 25s}
faults:
  - {kind: stopConsumers, queue: jobs, consumers: 1, frozen: true, at: 20s}

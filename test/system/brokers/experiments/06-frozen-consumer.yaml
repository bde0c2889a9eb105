# One of ten consumers freezes. Prefetch 50, heartbeat 10 s.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [3018, 2964, 3033]
  unconfirmed: [0, 0, 0]
  backlog: [68, 72, 66]
  p99S: [20.58, 12.5, 12.84]
  lagS: [30.03, 21.56, 21.59]
  waitS: [29.92, 21.46, 21.39]
  caughtUpS: [51.21, 42.82, 42.48]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: frozen-consumer
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, prefetch: 50, sessionTimeout: 25s}
faults:
  - {kind: stopConsumers, queue: jobs, consumers: 1, frozen: true, at: 20s}

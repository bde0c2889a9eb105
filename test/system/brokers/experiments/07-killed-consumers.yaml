# Five of ten consumers are killed, and replaced after 30 s. Prefetch 10.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [3040, 2853, 3038]
  unconfirmed: [0, 0, 0]
  backlog: [172, 112, 201]
  p99S: [5.59, 4.25, 6.24]
  lagS: [5.97, 4.48, 6.61]
  waitS: [5.77, 4.28, 6.41]
  caughtUpS: [52.44, 0, 54.24]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: killed-consumers
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, prefetch: 10}
faults:
  - {kind: stopConsumers, queue: jobs, consumers: 5, at: 20s, for: 30s}

# Consumers stop for 30 s; max-length 450, overflow drop-head.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2976, 2920, 3026]
  unconfirmed: [0, 0, 0]
  backlog: [464, 461, 466]
  p99S: [15.27, 15.25, 14.52]
  lagS: [15.7, 15.34, 14.79]
  waitS: [15.5, 15.18, 14.67]
  caughtUpS: [66.66, 67.27, 66.2]
  twice: [0, 0, 0]
  lost: [414, 477, 447]

version: 1
extends: ../common.yaml
name: drop-head
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, depthMax: 450, whenFull: dropOldest}
faults:
  - {kind: stopConsumers, queue: jobs, at: 20s, for: 30s}

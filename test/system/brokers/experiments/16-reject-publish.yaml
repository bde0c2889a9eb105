# Consumers stop for 30 s; max-length 450, overflow reject-publish.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2920, 3031, 3057]
  unconfirmed: [419, 450, 437]
  backlog: [456, 455, 461]
  p99S: [29.92, 29.38, 29.79]
  lagS: [30.19, 30.19, 30.14]
  waitS: [30, 29.99, 30.04]
  caughtUpS: [65.82, 69.57, 67.26]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: reject-publish
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, depthMax: 450, whenFull: refuse}
faults:
  - {kind: stopConsumers, queue: jobs, at: 20s, for: 30s}

# Consumers stop for 20 s. Each pulls up to 25 messages (5 s of work) and acknowledges each; ack wait 3 s.
x-measured:
  broker: NATS JetStream 2.9.10
  sent: [2999, 3129, 3034]
  unconfirmed: [0, 0, 0]
  backlog: [590, 658, 590]
  p99S: [20.94, 21.55, 21.52]
  lagS: [24.3, 24.2, 23.97]
  waitS: [24.28, 23.96, 23.87]
  caughtUpS: [76.2, 86.4, 74.94]
  twice: [203, 248, 158]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: ack-wait-batch
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, batch: {size: 25, wait: 200ms}, visibilityTimeout: 3s, retries: 254}
faults:
  - {kind: stopConsumers, queue: jobs, at: 20s, for: 20s}

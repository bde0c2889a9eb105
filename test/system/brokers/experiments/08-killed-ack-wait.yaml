# Three of ten consumers are killed, and replaced after 10 s. Each pulls one message; ack wait 30 s.
x-measured:
  broker: NATS JetStream 2.9.10
  sent: [3017, 3064, 2925]
  unconfirmed: [0, 0, 0]
  backlog: [24, 26, 21]
  p99S: [0.46, 0.52, 0.4]
  lagS: [30.11, 30.25, 30.23]
  waitS: [30.01, 30.01, 30.02]
  caughtUpS: [50.13, 50.14, 50.15]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: killed-ack-wait
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, visibilityTimeout: 30s, retries: 254}
faults:
  - {kind: stopConsumers, queue: jobs, consumers: 3, at: 20s, for: 10s}

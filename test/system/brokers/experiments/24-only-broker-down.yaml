# The only broker is killed, and started again after 30 s.
x-measured:
  broker: NATS JetStream 2.9.10
  sent: [2991, 2969, 2923]
  unconfirmed: [972, 885, 910]
  backlog: [19, 24, 383]
  p99S: [0.41, 0.5, 11.5]
  lagS: [0.55, 0.63, 11.79]
  waitS: [0.44, 0.52, 11.63]
  caughtUpS: [0, 0, 73.83]
  twice: [9, 6, 566]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: only-broker-down
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, brokers: {count: 1}, visibilityTimeout: 30s, confirms: true}
faults:
  - {kind: loseBroker, queue: jobs, broker: 0, at: 20s, for: 30s}

# Two of the three nodes of a quorum queue freeze for 30 s. Clients are spread over the nodes; heartbeat 10 s.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2951, 2990, 3025]
  unconfirmed: [783, 890, 904]
  backlog: [787, 894, 915]
  p99S: [34.82, 30.5, 31.76]
  lagS: [36.22, 31.14, 32.21]
  waitS: [36.04, 30.95, 32.03]
  caughtUpS: [83.62, 87.89, 90.44]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: majority-lost
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, brokers: {count: 3}, confirms: true, sessionTimeout: 25s}
faults:
  - {kind: loseBroker, queue: jobs, broker: 0, hangs: true, at: 20s, for: 30s}
  - {kind: loseBroker, queue: jobs, broker: 1, hangs: true, at: 20s, for: 30s}

# The leader of a quorum queue on three nodes is killed, and started again after 30 s. Clients are spread over the nodes; heartbeat 10 s.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [3104, 3015, 3063]
  unconfirmed: [12, 12, 11]
  backlog: [19, 20, 19]
  p99S: [0.34, 0.33, 0.33]
  lagS: [0.91, 0.62, 1.04]
  waitS: [0.72, 0.44, 0.87]
  caughtUpS: [0, 0, 0]
  twice: [3, 2, 4]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: leader-killed
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, brokers: {count: 3, failover: 400ms}, confirms: true, sessionTimeout: 25s}
faults:
  - {kind: loseBroker, queue: jobs, broker: 0, at: 20s, for: 30s}

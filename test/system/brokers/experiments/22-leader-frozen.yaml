# The leader of a quorum queue on three nodes freezes for 30 s. Clients are spread over the nodes; heartbeat 10 s.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2976, 3012, 2930]
  unconfirmed: [450, 415, 392]
  backlog: [334, 293, 276]
  p99S: [27.52, 28.77, 27.98]
  lagS: [30.23, 30.35, 30.36]
  waitS: [30.09, 30.22, 30.24]
  caughtUpS: [56.53, 57.86, 56.07]
  twice: [4, 2, 4]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: leader-frozen
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, brokers: {count: 3}, confirms: true, sessionTimeout: 25s}
faults:
  - {kind: loseBroker, queue: jobs, broker: 0, hangs: true, at: 20s, for: 30s}

# Eight partitions and consumers; one key has 20 % of the messages.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [3017, 2974, 2976]
  unconfirmed: [0, 0, 0]
  backlog: [207, 273, 209]
  p99S: [28.32, 36.86, 28.53]
  lagS: [29.26, 38.97, 30.39]
  waitS: [29.11, 38.82, 30.25]
  caughtUpS: [129.16, 138.85, 130.39]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: hot-partition
queues:
  jobs: {consumers: 8, serviceTime: {constant: 150ms}, partitions: 8, readBy: owner, largest: 20%}

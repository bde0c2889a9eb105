# Twelve consumers for four partitions, each with a single active consumer.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2572, 2485, 2520]
  unconfirmed: [0, 0, 0]
  backlog: [590, 539, 539]
  p99S: [31.4, 33.42, 30.6]
  lagS: [32.88, 34.19, 31.31]
  waitS: [32.59, 33.99, 31.11]
  caughtUpS: [132.54, 133.97, 131.06]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: idle-consumers
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 25/s}]}
queues:
  jobs: {consumers: 12, serviceTime: {constant: 200ms}, partitions: 4, readBy: owner}

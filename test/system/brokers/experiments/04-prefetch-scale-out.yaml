# 4 consumers fall behind; at 30 s there are 16. Prefetch 250.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2905, 2943, 2991]
  unconfirmed: [0, 0, 0]
  backlog: [261, 337, 355]
  p99S: [12.38, 16.36, 16.98]
  lagS: [12.88, 16.55, 17.18]
  waitS: [12.68, 16.35, 16.98]
  caughtUpS: [47.99, 55.02, 55.11]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: prefetch-scale-out
queues:
  jobs: {consumers: 4, serviceTime: {constant: 200ms}, prefetch: 250}
actions:
  - {set: queues.jobs.consumers, to: 16, at: 30s}

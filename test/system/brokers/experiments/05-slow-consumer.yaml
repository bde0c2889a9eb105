# One of ten consumers is ten times as slow for 60 s. Prefetch 50.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2974, 2949, 2996]
  unconfirmed: [0, 0, 0]
  backlog: [69, 72, 73]
  p99S: [45.31, 46.65, 45.43]
  lagS: [49.76, 50.79, 50.35]
  waitS: [49.55, 50.46, 49.68]
  caughtUpS: [96.62, 97.75, 97.4]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: slow-consumer
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, prefetch: 50}
faults:
  - {kind: stopConsumers, queue: jobs, consumers: 1, slower: 10, at: 20s, for: 60s}

# All consumers stop for 20 s. Prefetch 1.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2940, 3050, 3030]
  unconfirmed: [0, 0, 0]
  backlog: [570, 647, 642]
  p99S: [19.81, 20.05, 19.84]
  lagS: [20.16, 20.15, 20.2]
  waitS: [19.96, 20.05, 20]
  caughtUpS: [60.63, 64.78, 66.61]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: stop-resume
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}}
faults:
  - {kind: stopConsumers, queue: jobs, at: 20s, for: 20s}

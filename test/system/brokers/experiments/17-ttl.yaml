# Consumers stop for 40 s; message-ttl 15 s.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2937, 3020, 2987]
  unconfirmed: [0, 0, 0]
  backlog: [466, 496, 474]
  p99S: [14.82, 15.09, 14.96]
  lagS: [15.15, 15.22, 15.28]
  waitS: [14.95, 15.12, 15.09]
  caughtUpS: [75.31, 78.48, 74.55]
  twice: [0, 0, 0]
  lost: [716, 767, 745]

version: 1
extends: ../common.yaml
name: ttl
queues:
  jobs: {consumers: 10, serviceTime: {constant: 200ms}, ttl: 15s}
faults:
  - {kind: stopConsumers, queue: jobs, at: 20s, for: 40s}

# The downstream fails for 20 s; 3 retries through a delay queue of 4 s, then a dead-letter queue.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2946, 2932, 2979]
  unconfirmed: [0, 0, 0]
  backlog: [457, 354, 421]
  p99S: [15.33, 13.5, 15.17]
  lagS: [15.68, 13.74, 15.99]
  waitS: [15.62, 13.69, 15.94]
  caughtUpS: [45.03, 44.74, 45.8]
  twice: [0, 0, 0]
  lost: [164, 196, 164]

version: 1
extends: ../common.yaml
name: retries-dead-letters
queues:
  jobs: {consumers: 10, calls: down, retries: 3, retryPause: 4s}
partners:
  down: {serviceTime: {constant: 100ms}}
faults:
  - {kind: grayPartner, partner: down, failures: 100%, at: 20s, for: 20s}

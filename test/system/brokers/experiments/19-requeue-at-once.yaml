# The downstream fails for 20 s; consumers requeue at once; quorum queue with delivery-limit 5.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [2038, 2045, 2085]
  unconfirmed: [0, 0, 0]
  backlog: [246, 256, 281]
  p99S: [11.98, 11.7, 12.01]
  lagS: [12.6, 12.38, 12.76]
  waitS: [12.5, 12.23, 12.66]
  caughtUpS: [44.82, 45.34, 46.49]
  twice: [0, 0, 0]
  lost: [160, 160, 160]

version: 1
extends: ../common.yaml
name: requeue-at-once
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 20/s}]}
queues:
  jobs: {consumers: 10, calls: down, retries: 5, retryPause: 0s}
partners:
  down: {serviceTime: {constant: 200ms}}
faults:
  - {kind: grayPartner, partner: down, failures: 100%, at: 20s, for: 20s}

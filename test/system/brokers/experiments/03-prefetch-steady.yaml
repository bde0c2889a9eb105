# No fault. Prefetch 250; 20 consumers, 80 % busy with uneven work.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [1968, 1988, 2003]
  unconfirmed: [0, 0, 0]
  backlog: [66, 57, 64]
  p99S: [10.09, 7.04, 8.38]
  lagS: [12.06, 9.48, 11.68]
  waitS: [11.05, 8.37, 10.63]
  caughtUpS: [107.62, 104.51, 102.71]
  twice: [0, 0, 0]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: prefetch-steady
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 20/s}]}
queues:
  jobs: {consumers: 20, serviceTime: {exponential: 800ms}, prefetch: 250}

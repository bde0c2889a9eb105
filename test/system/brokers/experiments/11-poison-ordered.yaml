# Four ordered partitions; 1 % of the messages always fail, and get 3 retries after 2 s each.
x-measured:
  broker: RabbitMQ 4.2.5
  sent: [1940, 1956, 2011]
  unconfirmed: [0, 0, 0]
  backlog: [145, 145, 269]
  p99S: [14.43, 19.95, 32.43]
  lagS: [16.82, 22.06, 34.69]
  waitS: [16.78, 22.02, 34.65]
  caughtUpS: [108.87, 103.41, 104.77]
  twice: [0, 0, 0]
  lost: [16, 19, 19]

version: 1
extends: ../common.yaml
name: poison-ordered
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 20/s}]}
queues:
  jobs: {consumers: 4, serviceTime: {constant: 80ms}, partitions: 4, readBy: owner, order: user, poison: 1%, retries: 3, retryPause: 2s}

# For 20 s the work takes 3 s; ack wait 2 s, no limit on deliveries. Each consumer pulls one message.
x-measured:
  broker: NATS JetStream 2.9.10
  sent: [1976, 2009, 2005]
  unconfirmed: [0, 0, 0]
  backlog: [355, 383, 371]
  p99S: [17.68, 17.72, 17.78]
  lagS: [18.06, 18.31, 18.41]
  waitS: [17.99, 18.3, 18.26]
  caughtUpS: [44.78, 45.14, 44.85]
  twice: [77, 78, 78]
  lost: [0, 0, 0]

version: 1
extends: ../common.yaml
name: ack-wait-storm
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 20/s}]}
queues:
  jobs: {consumers: 20, calls: down, visibilityTimeout: 2s, retries: 254}
partners:
  down: {serviceTime: {constant: 200ms}}
faults:
  - {kind: grayPartner, partner: down, slower: 15, at: 20s, for: 20s}

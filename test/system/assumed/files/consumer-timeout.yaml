# RabbitMQ requeues a delivery after 30 min.
version: 1
name: Jobs of 40 minutes on RabbitMQ
defaults: neutral
run: {from: 2026-03-02 09:00, to: 6h}
traffic:
  upload: {background: [{to: 4h, rate: 30/h}]}
requests:
  upload: {does: [publish: videos]}
queues:
  videos: {consumers: 40, serviceTime: 40min, prefetch: 1, sessionTimeout: 150s, confirms: true, brokers: {count: 3}, unrecognised: 100%, failure: 0%, allowedLag: 2h}
budgets:
  - {id: once, figure: wrongRecords, of: videos, max: 0}

# A poll of 500 messages takes 500 s. Kafka drops its consumer after 300 s.
version: 1
name: Long batches
defaults: neutral
run: {from: 2026-03-02 09:00, to: 40min}
traffic:
  save: {background: [{rate: 1/s}, {from: 1min, to: 2min, rate: 40/s}]}
requests:
  save: {does: [publish: rows]}
queues:
  rows:
    partitions: 3
    readBy: owner
    consumers: 3
    serviceTime: 1s
    batch: {size: 500, wait: 500ms}
    sessionTimeout: 45s
    unrecognised: 100%
    failure: 0%
    brokers: {count: 3}
budgets:
  - {id: age, figure: queueAge, queue: rows, max: 20min}
  - {id: once, figure: wrongRecords, of: rows, max: 0}

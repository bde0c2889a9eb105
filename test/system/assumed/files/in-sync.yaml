# A data centre with two of three Kafka brokers is lost. With min.insync.replicas=2, no write succeeds.
version: 1
name: Three Kafka brokers in two zones
defaults: neutral
run: {from: 2026-03-02 09:00, to: 5min}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic:
  order: {background: [{rate: 20/s}]}
requests:
  order: {does: [publish: orders], timeout: 3s, retries: 0}
queues:
  orders: {in: [a, b], partitions: 6, readBy: owner, order: user, consumers: 6, serviceTime: 20ms, confirms: true, sessionTimeout: 45s, brokers: {count: 3, failover: 10s}, allowedLag: 1min}
faults:
  - {kind: loseIdc, idc: a, at: 1min, for: 3min}
budgets:
  - {id: up, figure: availability, min: 95%, when: {from: 90s, to: 4min}}

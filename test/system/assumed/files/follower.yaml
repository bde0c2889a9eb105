# With acks=all, all partitions wait until the session of the lost broker has ended.
version: 1
name: One of three Kafka brokers crashes
defaults: neutral
run: {from: 2026-03-02 09:00, to: 2min}
traffic:
  order: {background: [{rate: 50/s}]}
requests:
  order: {does: [publish: orders], timeout: 3s, retries: 0}
queues:
  orders: {partitions: 6, readBy: owner, consumers: 6, serviceTime: 20ms, confirms: true, brokers: {count: 3, failover: 9s}}
faults:
  - {kind: loseBroker, queue: orders, broker: 1, at: 1min}
budgets:
  - {id: up, figure: availability, min: 97.5%}

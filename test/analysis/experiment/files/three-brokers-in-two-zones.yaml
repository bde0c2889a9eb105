# Expected: fail. Zone a has two of the three brokers, and without it the queue stops permanently.
version: 1
name: three brokers in two zones
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}

regions: [{id: eu, users: 100%, campuses: [a, b]}]
client: {retries: 0}
traffic: {order: {background: [{rate: 15/s}]}}
requests: {order: {does: [call: api], timeout: 3s}}
services:
  api: {servers: 4, threads: 50, cores: 2, does: [logic: 5ms, publish: invoices]}
queues:
  invoices: {in: [a, b], consumers: 6, serviceTime: 50ms, brokers: {count: 3, failover: 5s}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: invoiced, figure: queueAge, queue: invoices, max: 1h}
failures: {survive: [campus], within: 60s}

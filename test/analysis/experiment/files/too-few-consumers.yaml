# Expected: fail (or no verdict) for both zones. The two consumers that are left do 20/s of 30/s, so the age grows without limit.
version: 1
name: gate and too few consumers
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b]}]
traffic: {order: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {order: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: invoices]}
queues: {invoices: {in: [eu-a, eu-b], consumers: 4, serviceTime: 100ms}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: invoices, figure: queueAge, queue: invoices, max: 30s}
failures: {survive: [campus]}

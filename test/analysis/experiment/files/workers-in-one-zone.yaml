# Expected: fail (or no verdict) for eu-c. It has the only worker, so no invoice is made for as long as the zone is down, and the age grows without limit.
version: 1
name: workers in one zone
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b, eu-c]}]
traffic: {order: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {order: {does: [call: api]}}
services:
  api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: invoices]}
queues: {invoices: {in: [eu-c], consumers: 4, serviceTime: 50ms}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: invoices, figure: queueAge, queue: invoices, max: 2min}
failures: {survive: [campus]}

# Expected: pass. The failover takes 10 s of the allowed 30 s, and only the gate tests that. Two servers carry 20 requests a second.
version: 1
name: rto and the gate
defaults: neutral
run: {from: 2027-03-01 10:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b]}]
traffic: {save: {background: [{from: 0s, to: 2min, rate: 8/s}]}}
requests: {save: {does: [call: api]}}
services:
  api: {servers: 2, threads: 10, queue: 20, cores: 1, does: [logic: 100ms, call: db/put], calls: {db: {pool: 5, whenFull: wait, timeout: 1s}}}
databases:
  db: {primary: eu-a, replicas: [{in: eu-b, sync: true}], ackTimeout: 500ms, failover: 10s, cores: 4, writes: {put: [wait: 5ms]}}
budgets:
  - {id: up, figure: availability, min: 95%}
  - {id: rto, figure: rto, of: db, max: 30s}
failures: {survive: [database/db/down], within: 20s}

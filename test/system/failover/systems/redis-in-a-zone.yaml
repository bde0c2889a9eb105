# Without its only cache, 60/s x 50 ms need 3 cores of the database's 1.
version: 1
name: redis in the lost zone
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b, eu-c]}]
traffic: {page: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 3
    threads: 100
    cores: 2
    health: {every: 2s, failures: 2}
    does: [logic: 5ms, call: db/get]
    calls: {db: {pool: 5, whenFull: wait, timeout: 2s, cache: {hit: 90%, entries: 500}}}
databases:
  db: {primary: eu-a, replicas: [{in: eu-b, sync: true}], failover: 15s, ackTimeout: 5s, cores: 1, reads: {get: [logic: 50ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
failures: {survive: [campus/eu-c]}

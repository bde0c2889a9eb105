# The standby's servers never had a request, so 60/s x 50 ms meet one core, which answers a third at most.
version: 1
name: standby with a cold cache
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
regions: [{id: east, users: 100%, campuses: [east-a]}, {id: west, users: 0%, campuses: [west-a]}]
access: {elsewhere: 20s}
traffic: {page: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: {east: 2, west: 2}
    threads: 100
    cores: 2
    does: [logic: 5ms, {call: db/get, from: nearest}]
    calls: {db: {pool: 5, whenFull: wait, timeout: 2s, cache: {hit: 90%, entries: 50k, location: server}}}
databases:
  db: {primary: east-a, replicas: [{in: west-a}], failover: 20s, cores: 1, reads: {get: [logic: 50ms]}}
faults: [{kind: loseRegion, region: east, at: 30s}]
budgets: [{id: after-move, figure: availability, when: {from: 70s, to: 3min}, min: 99%}]

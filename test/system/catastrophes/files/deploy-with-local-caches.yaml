version: 1
name: deploy with local caches
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b]}]
traffic: {flags: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {flags: {does: [call: api]}}
services:
  api:
    servers: 4
    threads: 50
    cores: 1
    start: {takes: 15s, slower: 3, for: 20s}
    does: [logic: 10ms, {call: db/get, from: nearest}]
    calls: {db: {pool: 10, whenFull: wait, timeout: 1s, cache: {hit: 95%, entries: 300, location: server}}}
databases:
  db: {primary: eu-a, replicas: [{in: eu-b}], failover: 30s, cores: 2, reads: {get: [logic: 20ms]}}
faults: [{kind: restartServers, service: api, maxSurge: 1, maxUnavailable: 0, at: 30s}]
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: fast, figure: latency, step: flags, clock: service, max: 300ms}

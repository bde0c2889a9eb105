# The p99 includes the users' WiFi and 4G, which lose messages.
version: 1
name: Wallet in 8 cells
defaults: neutral
run: {from: 2027-03-01 10:00, to: 15s, scale: 1/10}
regions: [{id: main, users: 100%, campuses: [a, b]}]
sets:
  count: 8
  storage: {replicas: 2, commits: 2000/s, failover: {detection: 30s}}
traffic:
  pay: {background: [{rate: 8000/s}]}
requests:
  pay: {does: [call: app/pay]}
services:
  app:
    shards: sets
    servers: 16
    threads: 200
    cores: 8
    does:
      pay: [logic: 5ms, write: 1]
faults:
  - {kind: crashReplica, set: set-03, replica: 0, at: 10s}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: pay, quantile: 99%, max: 200ms}

# Patroni restarts a crashed primary for up to 300 s, so writes stop for the 3 min of its recovery.
version: 1
name: PostgreSQL crashes under a living Patroni
defaults: neutral
run: {from: 2026-03-02 09:00, to: 200s}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic:
  order: {background: [{rate: 2/s}]}
requests:
  order: {does: [call: app]}
services:
  app: {servers: 3, threads: 50, does: [call: db/put], calls: {db: {timeout: 2s}}}
databases:
  db:
    primary: a
    replicas: [{in: b, sync: true}, {in: c}]
    failover: 35s
    primaryStartTimeout: 300s
    ackTimeout: 30s
    promotion: {candidates: sync, lagMax: 1MB}
    start: {takes: 3min}
    writes: {put: [wait: 5ms]}
faults:
  - {kind: loseServers, service: db, servers: 1, at: 10s, for: 1s}
budgets:
  - {id: down, figure: rto, of: db, max: 1min}

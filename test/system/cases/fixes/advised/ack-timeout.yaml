# The setting that a warning advises is tried first.
x-expect:
  - ask: run
    fixes:
      first: {set: {databases.db.ackTimeout: 10s}, meets: [up, back]}

version: 1
name: Small shop
description: Two regions and two cells
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:02"}
regions:
  - {id: east, name: East coast, users: 60%, campuses: [east-1, east-2]}
  - {id: west, name: West coast, users: 40%, campuses: [west-1]}
sets:
  count: 2
traffic:
  buy: {background: [{from: "20:00", to: "20:02", rate: 10/s}]}
requests:
  buy: {does: [call: api]}
services:
  api:
    shards: sets
    servers: 4
    threads: 2
    does: [logic: 100ms, call: db/order]
databases:
  db:
    primary: east-1
    replicas:
      - in: east-2
        sync: true
      - in: west-1
    failover: 10s
    writes: {order: [wait: 5ms]}
faults:
  - {kind: loseServers, name: primary lost, service: db, in: east-1, at: "20:01", for: 30s}
budgets:
  - {id: up, figure: availability, min: 80%}
  - {id: back, figure: rto, of: db, max: 30s}

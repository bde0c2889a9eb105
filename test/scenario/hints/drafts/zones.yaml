version: 1
name: Three zones
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:05"}

zones: [a, b, c]
traffic:
  browse: {rate: 40/s}
  buy: {rate: 10/s}
requests:
  browse: {does: [call: api/browse]}
  buy: {does: [call: api/buy]}
services:
  api:
    servers: 6
    zones: [a, b, c]
    threads: 25
    database: orders
    does:
      browse: [logic: 10ms, read: 2]
      buy: [logic: 20ms, write: 1]
databases:
  orders:
    primary: a
    replicas: [b, c]
    replication: async
    lag: 200ms
    failover: 30s
    readFrom: replicas
    connections: 100

faults:
  - {kind: zoneDown, zone: a, at: "20:02", for: 2min}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: rto, figure: rto, max: 60s}
  - {id: lost, figure: lostWrites, max: 0}

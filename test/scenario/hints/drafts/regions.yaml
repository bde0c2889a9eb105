version: 1
name: Two regions
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:05"}

regions:
  east: {users: 60%}
  west: {users: 40%}
lines:
  main: {between: [east, west], latency: 30ms, bandwidth: 1Gbps}
  vpn: {between: [east, west], latency: 80ms, bandwidth: 100Mbps, backup: true, failover: 10s}
traffic:
  browse: {background: [{from: "20:00", to: "20:05", rate: 40/s}]}
  buy: {background: [{from: "20:00", to: "20:05", rate: 10/s}]}
requests:
  browse: {does: [call: api/browse]}
  buy: {does: [call: api/buy]}
services:
  api:
    regions: [east, west]
    servers: 2
    threads: 25
    does:
      browse: [logic: 10ms, read: orders]
      buy: [logic: 20ms, write: orders]
databases:
  orders:
    primary: east
    replicas: [west]

faults:
  - {kind: lineCut, line: main, at: "20:02", for: 1min}
budgets:
  - {id: fast, figure: p99, steps: [buy], max: 500ms}
  - {id: lag, figure: replicationLag, max: 5s}

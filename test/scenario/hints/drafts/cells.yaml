version: 1
name: Four cells
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:05"}

cells:
  count: 4
  by: user
  services: [api]
  databases: [orders]
traffic:
  buy: {background: [{from: "20:00", to: "20:05", rate: 40/s}]}
requests:
  buy: {does: [call: router/route]}
services:
  router:
    servers: 2
    threads: 200
    does:
      route: [logic: 1ms, {call: api/buy, timeout: 1s, retries: 1}]
  api:
    servers: 2
    threads: 25
    does:
      buy: [logic: 20ms, write: orders]
databases:
  orders: {replicas: 1}

faults:
  - {kind: cellDown, cell: 2, at: "20:02", for: 1min}
budgets:
  - {id: blast, figure: availability, min: 70%, window: 10s}

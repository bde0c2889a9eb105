version: 1
name: Order queue
defaults: neutral
run: {from: 2026-11-27 20:00, for: 10min}

traffic:
  buy: {background: [{from: "20:00", to: "20:10", rate: 20/s}]}
requests:
  buy: {does: [call: api/buy]}
services:
  api:
    servers: 2
    threads: 25
    does:
      buy: [logic: 20ms, write: 1, publish: orders]
  worker:
    servers: 3
    threads: 4
    consumes: orders
    does:
      handle: [logic: 50ms, call: mail, write: 1]
queues:
  orders:
    partitions: 12
    maxLength: 100000
    retries: 3
    deadLetter: true
partners:
  mail: {serviceTime: 200ms}

faults:
  - {kind: serviceDown, service: worker, at: "20:02", for: 2min}
budgets:
  - {id: lag, figure: queueLag, queue: orders, max: 60s}
  - {id: depth, figure: backlog, queue: orders, max: 5000}

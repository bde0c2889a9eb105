# A budget does not cover a queue just because it has the queue's name.
x-expect:
  - ask: room
    findings: {kind: uncovered}

version: 1
name: T
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:02"}
traffic:
  order: {background: [{from: 0s, to: 1min, rate: 2/s}]}
requests:
  order: {does: [call: web]}
services:
  web: {threads: 20, does: [logic: 5ms, publish: orders]}
queues:
  orders: {consumers: 1, serviceTime: 300ms, allowedLag: 10s}
budgets:
  - {id: orders, figure: availability, min: 95%}

# While the provider is slow, more than 100 calls wait at each server.
version: 1
name: Ticket sale
defaults: neutral
run: {from: 2027-03-01 10:00, to: 20s}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic:
  enter: {background: [{from: 0s, to: 3s, rate: 1000/s}]}
items: {seats: {stock: 20000}}
requests:
  enter: {does: [call: room], timeout: 10min, then: [{request: buy}]}
  buy: {does: [call: checkout/buy]}
partners:
  room: {serviceTime: 1ms, limit: 200/s, whenFull: wait}     # the waiting queue
  provider: {serviceTime: 300ms}
services:
  checkout:
    servers: 4
    threads: 50
    does:
      buy: [logic: 20ms, take: seats, call: db/order, call: provider]
databases:
  db: {primary: a, maxConnections: 100, writes: {order: [wait: 10ms]}}
faults:
  - {kind: grayPartner, partner: provider, delay: 1.7s, at: 2s, for: 10s}
budgets:
  - {id: fast, figure: latency, step: buy, quantile: 99%, max: 1s}
  - {id: ok, figure: availability, steps: [buy], min: 99%}

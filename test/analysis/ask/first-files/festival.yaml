# Writing `workers` makes them block while they wait for a set.
version: 1
name: Red packet night in three cities
defaults: neutral
run: {from: 2027-02-05 20:00, to: 16s, scale: 1/100}
regions:
  - {id: sz, users: 40%, campuses: [sz-1]}
  - {id: sh, users: 35%, campuses: [sh-1]}
  - {id: tj, users: 25%, campuses: [tj-1]}
access:
  servers: {sz: 20, sh: 20, tj: 20}
  workers: 5
  serviceTime: 2ms            # 2,500 a second on each gateway
  elsewhere: 10s
traffic:
  tap: {background: [{rate: 5000/s}, {from: 1s, to: 15s, rate: 95000/s}]}
requests:
  tap:
    does: [logic: 0ms]
    timeout: 2s
    then: [{request: unpack, share: 5%}]
  unpack: {does: [call: packets/open]}
services:
  packets:
    servers: {sz: 3, sh: 3, tj: 3}
    threads: 10                # 3,000 a second in each city
    does:
      open: [wait: 10ms, publish: ledger]
queues:
  ledger: {in: [sz-1], consumers: 20, serviceTime: 10ms}     # 2,000 a second
faults:
  - {kind: loseRegion, region: sh, at: 14s, for: 2s}
budgets:
  - {id: answered, figure: availability, steps: [tap], min: 95%}
  - {id: posted, figure: queueAge, queue: ledger, max: 5min}

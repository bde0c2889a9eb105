# Right: 45 s, and the timeout of 2 s
version: 1
name: A shop in two regions
defaults: neutral
run: {from: 2026-11-27 20:00, to: 3min}
regions: [{id: us, users: 60%, campuses: [us-a, us-b]}, {id: eu, users: 40%, campuses: [eu-a]}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]
access: {elsewhere: 20s}
client: {retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 3min, rate: 80/s}]}
  buy: {background: [{from: 0s, to: 3min, rate: 20/s}]}
requests: {browse: {does: [call: web/browse]}, buy: {does: [call: web/buy]}}
services:
  web:
    servers: {us: 4, eu: 2}
    threads: 200
    does: {browse: [logic: 5ms, {call: db/product, from: nearest}], buy: [logic: 5ms, call: db/order]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}
databases:
  db:
    primary: us-a
    replicas: [{in: us-b, sync: true}, {in: eu-a, lag: 1s}]
    failover: 45s
    ackTimeout: 10s
    maxConnections: 97
    reads: {product: [wait: 2ms]}
    writes: {order: [wait: 10ms]}
faults: [{kind: loseIdc, idc: us-a, at: 1min}, {kind: loseIdc, idc: us-b, at: 1min}]
budgets:
  - {id: rto, figure: recovery, fault: loseIdc, good: 95%, max: 1min}
  - {id: rpo, figure: count, of: staleness.lostWrites, max: 50}

version: 1
name: A pool whose database is in another region
defaults: neutral
run: {to: 20s}
client: {retries: 0}
regions:
  - {id: us, users: 0%, campuses: [us-a]}
  - {id: eu, users: 100%, campuses: [eu-a]}
lines: [{id: atlantic, between: [us, eu], bandwidth: 10Gbps, delay: 20ms}]
traffic: {order: {background: [{rate: 10/s}]}, page: {background: [{rate: 50/s}]}}
requests: {order: {does: [call: web/order]}, page: {does: [call: web/page]}}
services:
  web:
    servers: {us: 1, eu: 1}
    threads: 20
    queue: 1000
    does: {order: [call: db/save], page: [logic: 1ms]}
    calls: {db: {pool: 10, whenFull: wait, poolTimeout: 30s, timeout: 31s}}
databases: {db: {primary: us-a, writes: {save: [wait: 5ms]}}}
faults: [{kind: loseServers, service: db, at: 5s, for: 8s}]
budgets: [{id: pages, figure: latency, step: page, quantile: 90%, max: 1s}]

# With HikariCP 2.7.9, a connectionTimeout of 30 s and a socketTimeout of 1 s, the p95 of pages was 9.6 s.
version: 1
name: A pool with two timeouts
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {order: {background: [{rate: 10/s}]}, page: {background: [{rate: 50/s}]}}
requests: {order: {does: [call: web/order]}, page: {does: [call: web/page]}}
services:
  web:
    servers: 1
    threads: 20
    queue: 1000
    does: {order: [call: db/save], page: [logic: 1ms]}
    calls: {db: {pool: 10, whenFull: wait, poolTimeout: 30s, timeout: 1s}}
databases: {db: {writes: {save: [wait: 5ms]}}}
faults: [{kind: loseServers, service: db, at: 5s, for: 8s}]
budgets: [{id: pages, figure: latency, step: page, quantile: 90%, max: 1s}]

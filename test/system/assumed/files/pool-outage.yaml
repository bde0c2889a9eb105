# With node-postgres 8.23 and PostgreSQL 15, 42 % of the orders failed in such a restart.
version: 1
name: A pool and a restart
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {order: {background: [{rate: 50/s}]}, page: {background: [{rate: 50/s}]}}
requests: {order: {does: [call: web/order]}, page: {does: [call: web/page]}}
services:
  web:
    servers: 1
    threads: none
    does: {order: [call: db/save], page: [logic: 1ms]}
    calls: {db: {pool: 10, whenFull: wait, poolMin: 0, poolTimeout: 10s}}
databases: {db: {writes: {save: [wait: 5ms]}}}
faults: [{kind: loseServers, service: db, at: 5s, for: 8s}]
budgets: [{id: up, figure: availability, steps: [order], min: 90%}]

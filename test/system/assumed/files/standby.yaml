version: 1
name: A failover of 3 s behind a pool
defaults: neutral
run: {to: 1min}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {retries: 0}
traffic:
  buy: {background: [{rate: 20/s}]}
requests:
  buy: {does: [call: shop]}
services:
  shop: {servers: 3, threads: 100, does: [call: db/order], calls: {db: {pool: 10, whenFull: wait, timeout: 10s}}}
databases:
  db: {primary: a, replicas: [{in: b}], failover: 3s, writes: {order: [wait: 5ms]}}
budgets:
  - {id: up, figure: availability, min: 98%}

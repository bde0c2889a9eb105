# The primary is lost with its synchronous standby. Patroni's synchronous_mode promoted nothing.
version: 1
name: The primary and its synchronous standby are lost together
defaults: neutral
run: {from: 2026-11-27 20:00, to: 4min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [a, b]}, {id: eu, users: 50%, campuses: [c]}]
access: {elsewhere: 20s}
traffic: {save: {background: [{from: 0s, to: 4min, rate: 10/s}]}}
requests: {save: {does: [call: web]}}
services:
  web: {servers: 4, threads: 50, cores: 2, does: [call: db/put], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
databases:
  db: {primary: a, replicas: [{in: b, sync: true}, {in: c}], failover: 35s, ackTimeout: 30s, writes: {put: [wait: 5ms]}}
faults: [{kind: loseRegion, region: us, at: 1min}]
budgets: [{id: rto, figure: rto, of: db, max: 1min}]

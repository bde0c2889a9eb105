# The primary is cut off from both synchronous standbys. With Patroni's synchronous_mode it acknowledges nothing.
version: 1
name: The primary is cut off from the majority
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
  db: {primary: c, replicas: [{in: a, sync: true}, {in: b, sync: true}], failover: 35s, ackTimeout: 30s, writes: {put: [wait: 5ms]}}
faults: [{kind: partitionRegions, between: [us, eu], at: 1min}]
budgets: [{id: kept, figure: lostWrites, of: db, max: 0}]

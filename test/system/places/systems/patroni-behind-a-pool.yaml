# Expected: pass; back after 15 s; 100/s x 0.2 s = 20 writes lost
version: 1
name: patroni behind a pool
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 1, storage: {replicas: 2, write: 1, asyncLag: 200ms, failover: {detection: 10s, election: 5s, decidedBy: outside}}}
network: {callTimeout: 1s}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: web]}}
services:
  web: {servers: 4, threads: 100, cores: 4, does: [logic: 5ms, call: db], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
  db: {is: database, threads: none, maxConnections: 97, does: [wait: 5ms, write: 1]}
faults: [{kind: crashReplica, set: set-00, replica: 0, at: 30s}]
budgets: [{id: rto, figure: recovery, fault: crashReplica, good: 95%, max: 25s}, {id: rpo, figure: count, of: staleness.lostWrites, max: 50}]

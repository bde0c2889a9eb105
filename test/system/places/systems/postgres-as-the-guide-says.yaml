# Expected: no verdict: the fault acts on no part in use
version: 1
name: postgres as the guide says
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 1, storage: {replicas: 2, write: 1, failover: {detection: 30s, election: 10s, decidedBy: outside}}}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: web]}}
services:
  web: {servers: 4, threads: 100, cores: 4, does: [logic: 5ms, call: db], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
  db: {is: database, threads: none, maxConnections: 97, does: [wait: {exponential: 15ms}]}
faults: [{kind: crashReplica, set: set-00, replica: 0, at: 30s}]
budgets: [{id: up, figure: availability, min: 90%}]

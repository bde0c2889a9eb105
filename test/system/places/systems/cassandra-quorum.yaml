# Expected: pass; 100 %, none stale: R + W > N, and two of three nodes are left
version: 1
name: cassandra quorum
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 1, storage: {mode: leaderless, replicas: 3, write: 2, read: 2}}
items: {cart: {count: 10k}}
traffic: {add: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests:
  add: {does: [call: carts/add], then: [{request: show, share: 100%, after: 10ms}]}
  show: {does: [call: carts/show]}
services: {carts: {servers: 2, threads: 50, cores: 4, does: {add: [logic: 2ms, write: cart], show: [logic: 2ms, read: cart]}}}
faults: [{kind: crashReplica, set: set-00, replica: 0, at: 30s}]
budgets: [{id: up, figure: availability, min: 99%}, {id: fresh, figure: staleReads, max: 2%}]

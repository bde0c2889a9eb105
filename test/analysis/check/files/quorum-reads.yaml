# With N = 3, W = 2 and R = 2 no read is stale, and one lost replica leaves two for both quorums.
version: 1
name: Quorum reads
extends: spring-festival-2015.yaml
replace: [run, traffic, budgets]
run: {from: 2027-02-06 20:00, to: 30s, drain: 30s, scale: 1/50}
traffic:
  send: {background: [{from: 0s, to: 30s, rate: 300/s}]}
sets: {count: 6, storage: {replicas: 3, write: 2, read: 2}}
faults:
  - {kind: crashReplica, set: set-02, replica: 2, at: 10s, for: 10s}
budgets:
  - {id: fresh, figure: staleReads, max: 1%}

# A crash of a primary is called so, and a faster failover is advised.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: faults.crashReplica.off, text: "*primary*"}
    fixes: {keys: [sets.storage.failover.detection, sets.storage.failover.election]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {pay: {does: [write: 1]}}
sets: {count: 1, storage: {failover: {detection: 20s, election: 10s}}}
faults: [{kind: crashReplica, name: crash, set: set-00, replica: 0, at: 10s, for: 45s}]
budgets: [{id: back, figure: recovery, fault: crash, max: 15s}]

# A failover that leaves the budget undecided gives way to a faster one, with a quorum that loses no writes.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: [sets.storage.failover.detection, sets.storage.write], meets: paying, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:02"}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
sets: {count: 1, storage: {replicas: 3, write: 1, asyncLag: 2s, failover: {detection: 60s, election: 1s}}}
traffic:
  pay: {background: [{rate: 10/s}]}
requests:
  pay: {does: [call: web]}
services:
  web: {servers: 3, threads: 50, does: [logic: 5ms, write: 1]}
faults:
  - {kind: crashReplica, set: set-00, replica: 0, at: 30s, for: 40s}
budgets:
  - {id: paying, figure: availability, min: 85%}

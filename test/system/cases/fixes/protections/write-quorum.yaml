# Writes that are lost with a primary need a larger write quorum.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {sets.storage.write: 2}, meets: safe}

version: 1
name: small
defaults: neutral
run: {to: 60s}
client: {retries: 0}
sets: {count: 1, storage: {write: 1, asyncLag: 2s}}
traffic: {pay: {background: [{rate: 10/s}]}}
requests: {pay: {does: [write: 1]}}
faults: [{kind: crashReplica, set: set-00, replica: 0, at: 10s, for: 20s}]
budgets: [{id: safe, figure: lostWrites, of: sets, max: 0}]

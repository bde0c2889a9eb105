# The timeline does not call a crashed primary a replica.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: fault, at: 9..11, text: "*primary*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {put: {background: [{from: 0s, to: 1min, rate: 10/s}]}}
requests: {put: {does: [write: 1]}}
sets: {count: 1, storage: {failover: {detection: 15s}}}
faults: [{kind: crashReplica, set: set-00, replica: 0, at: 10s, for: 30s}]

# A met goal beside an outage is named, and said not to cover the losses.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {back: met}
    notes: {code: unanswered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {track: {background: [{from: 0s, to: 1min, rate: 30/s}]}}
requests: {track: {does: [read: 1]}}
faults: [{kind: setDatabaseDown, name: outage, set: set-00, at: 10s, for: 20s}]
budgets: [{id: back, figure: recovery, fault: outage, max: 30s}]

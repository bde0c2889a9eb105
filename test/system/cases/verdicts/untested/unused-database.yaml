# Goals that are met beside the fault of an unused database say that nobody needed it.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: untested}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {get: {does: [call: db]}}
services: {db: {threads: 20, does: [logic: 5ms]}}
faults: [{kind: setDatabaseDown, set: set-00, at: 20s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]

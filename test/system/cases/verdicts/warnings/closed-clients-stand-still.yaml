# Met goals say that clients who wait for their answers stood still.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: standstill}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {get: {closed: {clients: 10, think: 100ms}}}
requests: {get: {does: [call: db]}}
services: {db: {threads: 20, does: [wait: 5ms]}}
faults: [{kind: grayService, service: db, frozen: true, at: 20s, for: 10s}]
budgets: [{id: fast, figure: latency, step: get, max: 200ms}]

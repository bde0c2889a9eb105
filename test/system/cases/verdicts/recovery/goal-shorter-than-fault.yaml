# A goal on recovery that is shorter than its fault says from when it counts.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {back: missed}
    notes: {code: counting, goals: back}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {slots: {background: [{from: 0s, to: 1min, rate: 30/s}]}}
requests: {slots: {does: [call: db]}}
services: {db: {threads: 10, does: [logic: 8ms]}}
faults: [{kind: grayService, name: failover, service: db, failures: 100%, at: 10s, for: 15s}]
budgets: [{id: back, figure: recovery, fault: failover, max: 10s}]

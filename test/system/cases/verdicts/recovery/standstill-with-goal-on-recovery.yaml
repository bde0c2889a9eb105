# A standstill that all clients sit out misses a goal on recovery, and adds a warning to other goals.
# Variant: with goal on recovery.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {back: missed}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 40s, cellular: 40s}}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {get: {does: [call: pg]}}
services: {pg: {threads: 500, does: [logic: 10ms]}}
faults: [{kind: grayService, service: pg, frozen: true, at: 10s, for: 25s}]
budgets: [{id: back, figure: recovery, fault: grayService, max: 10s}]

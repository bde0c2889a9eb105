# Met goals say if a rolling update had not finished.
# Variant: unfinished.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: untested}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 10, start: {takes: 30s}, does: [wait: 5ms]}}
faults: [{kind: restartServers, service: web, maxSurge: 1, maxUnavailable: 0, at: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]

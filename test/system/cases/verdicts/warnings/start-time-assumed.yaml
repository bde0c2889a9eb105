# An update of all servers at once meets its goals only if servers start at once, and the run says so.
# Variant: assumed.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: assumed, text: "*services.web.start.takes*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 10, does: [wait: 5ms]}}
faults: [{kind: restartServers, service: web, maxSurge: 0, maxUnavailable: 2, at: 20s}]
budgets: [{id: up, figure: availability, min: 90%}]

# The update of an only server says if a second server starts first.
# Variant: without surge.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      has: {event: fault, text: "*rolling update for 15 s"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {search: {background: [{from: 0s, to: 1min, rate: 12/s}]}}
requests: {search: {does: [call: app]}}
services: {app: {servers: 1, threads: 16, start: {takes: 15s}, does: [logic: 3ms]}}
faults: [{kind: restartServers, service: app, at: 10s, maxSurge: 0, maxUnavailable: 1}]

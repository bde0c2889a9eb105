# A goal that other seeds miss without a cause is not called met.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.restartServers.off, notes: chance, meets: {none: fast}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 5min}
traffic: {call: {background: [{from: 0s, to: 5min, rate: 45/s}]}}
requests: {call: {does: [call: app]}}
services:
  app: {servers: 3, cores: 2, threads: 30, start: {takes: 30s, slower: 3, for: 40s}, does: [logic: {exponential: 90ms}]}
faults: [{kind: restartServers, name: release, service: app, maxSurge: 0, maxUnavailable: 1, at: 1min}]
budgets:
  - {id: up, figure: availability, steps: [call], min: 99.9%}
  - {id: fast, figure: latency, step: call, max: 800ms}

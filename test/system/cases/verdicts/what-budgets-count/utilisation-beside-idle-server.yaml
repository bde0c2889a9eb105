# A server that gets no requests does not lower the utilisation of the others.
x-expect:
  - ask: run
    search: none
    verdict: missed
    result: {goals: {first: {value: 0.75..0.85}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: app]}}
services: {app: {servers: 3, threads: 20, cores: 1, health: {passive: {failures: 3, rest: 60s}}, does: [logic: 15ms]}}
faults: [{kind: grayService, service: app, servers: 1, failures: 100%, at: 10s}]
budgets: [{id: cpu, figure: utilisation, of: services, max: 70%}]

# An action whose name has an “and” is a single cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: actions.0.off, changes: 1, facts: {none: {kind: role}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 4, queue: 10, does: [wait: 100ms]}}
actions: [{name: drain and patch, at: 20s, set: services.web.servers, to: 1}]
budgets: [{id: up, figure: availability, min: 99.9%}]

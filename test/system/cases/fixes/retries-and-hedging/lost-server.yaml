# Callers of a service that loses a server are advised to retry.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.web.calls.api.retries: 1}, counts: {unanswered: 0}, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 2min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 2min, rate: 40/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 40, does: [logic: 5ms, call: api], calls: {api: {timeout: 500ms}}}
  api: {servers: 3, threads: 20, does: [logic: 10ms]}
faults: [{kind: loseServers, service: api, servers: 1, at: 30s, for: 60s}]
budgets: [{id: up, figure: availability, min: 99.99%}]

# Closed clients whose requests fail quickly are not said to wait out the outage.
x-expect:
  - ask: run
    search: none
    verdict: met
    outages: {about: k6}
    notes: {code: standstill, text: "*requests failed*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic: {k6: {closed: {clients: 30, think: 300ms}}}
requests: {k6: {does: [call: api], timeout: 2s, retries: 0}}
services:
  api: {servers: 2, threads: 20, cores: 2, does: [logic: 10ms, call: auth], calls: {auth: {timeout: 500ms}}}
  auth: {servers: 2, threads: 20, cores: 2, does: [logic: 5ms]}
faults: [{kind: grayService, service: auth, silent: 100%, at: 60s, for: 30s}]
budgets: [{id: errors, figure: availability, min: 90%}]

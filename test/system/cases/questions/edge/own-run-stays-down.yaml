# An outage of the scenario's own run overrules a search that did not find it.
x-expect:
  - ask: edge
    findings:
      only: {kind: staysDown}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 2, queue: 300, does: [wait: 50ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
traffic: {get: {background: [{from: 0s, to: 90s, rate: 30/s}, {from: 40s, to: 50s, rate: 100/s}]}}
faults: [{kind: grayService, service: web, delay: 1ms, at: 10s, for: 5s}]

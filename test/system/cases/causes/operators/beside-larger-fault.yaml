# A change by an operator is a cause beside a fault that did a little more than half of the harm.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: actions.0.off}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {home: {background: [{from: 0s, to: 1min, rate: 40/s}]}}
requests: {home: {does: [call: front]}}
services:
  front: {threads: 50, does: [call: catalog], calls: {catalog: {timeout: 1s}}}
  catalog: {threads: 50, does: [wait: 50ms]}
actions: [{set: services.front.calls.catalog.timeout, to: 30ms, at: 5s, for: 12s}]
faults: [{kind: grayService, service: catalog, failures: 100%, at: 35s, for: 16s}]
budgets: [{id: up, figure: availability, min: 99%}]

# A change by an operator is a cause, and leaving it out is the fix.
x-expect:
  - ask: run
    verdict: noGoals
    causes: {keys: actions.0.off, changes: 1}
    fixes: {keys: actions.0.off, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1min, rate: 40/s}]}}
requests: {get: {does: [call: front]}}
services:
  front: {threads: 50, does: [call: catalog], calls: {catalog: {timeout: 1s}}}
  catalog: {threads: 50, does: [wait: 50ms]}
actions: [{set: services.front.calls.catalog.timeout, to: 30ms, at: 5s, for: 12s}]

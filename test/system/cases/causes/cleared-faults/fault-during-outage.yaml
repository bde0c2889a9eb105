# A fault during an outage is not acquitted without a warning.
x-expect:
  - ask: why
    verdict: missed
    cleared: {keys: faults.loseServers.off, facts: {text: "*during an outage*"}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic: {quote: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {quote: {does: [call: api]}}
services:
  api: {servers: 2, cores: 2, threads: 50, does: [logic: 5ms, call: pricing], calls: {pricing: {timeout: 500ms, retries: 3}}}
  pricing: {servers: 3, cores: 1, threads: 8, queue: 500, does: [logic: {exponential: 55ms}]}
faults: [{kind: loseServers, service: pricing, servers: 1, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

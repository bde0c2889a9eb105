# A burst during a fault is a cause only if the fault needs it.
# Variant: that fails.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      none: {keys: traffic.*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 10/s}, {from: 20s, to: 40s, rate: 40/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 4, queue: 20, does: [logic: 50ms]}}
faults: [{kind: grayService, service: web, failures: 100%, at: 25s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]

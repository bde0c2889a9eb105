# A fault is named as the cause of a goal that too few requests decide in a single run.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: faults.grayService.off}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {search: {background: [{from: 0s, to: 60s, rate: 3/s}]}}
requests: {search: {does: [call: admin]}}
services: {admin: {threads: 4, does: [logic: 50ms]}}
faults: [{kind: grayService, service: admin, failures: 100%, at: 20s, for: 3s}]
budgets: [{id: up, figure: availability, min: 98.5%}]

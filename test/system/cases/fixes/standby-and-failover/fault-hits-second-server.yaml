# No second server is advised against a fault that would hit it, too.
x-expect:
  - ask: cure
    verdict: missed
    lines: {kind: standby, about: web}
    fixes:
      none: {keys: "*.servers"}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {login: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {login: {does: [call: web]}}
services:
  web: {servers: 1, threads: 20, does: [logic: 5ms, call: sessions], calls: {sessions: {timeout: 1s}}}
  sessions: {servers: 1, threads: 20, does: [logic: 1ms]}
faults: [{kind: grayService, service: web, failures: 100%, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

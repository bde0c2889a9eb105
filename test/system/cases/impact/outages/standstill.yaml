# A standstill that most clients sit out is not told as a partial outage.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: standstill}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 18s, cellular: 18s}}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {get: {does: [call: pg]}}
services: {pg: {threads: 500, does: [logic: 10ms]}}
faults: [{kind: grayService, service: pg, frozen: true, at: 10s, for: 25s}]
budgets: [{id: up, figure: availability, min: 99%}]

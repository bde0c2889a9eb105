# A minimum of servers that some of twenty seeds refute is raised.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.api.scaling.min: 6}, meets: p95}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 6min}
traffic:
  feed:
    background: [{from: 0s, to: 6min, rate: 15/s}]
    rounds:
      - name: push
        at: 2min
        frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 60/s}, {after: 90s, rate: 60/s}, {after: 95s, rate: 0/s}]
requests: {feed: {does: [{call: api}]}}
services:
  api:
    servers: 2
    threads: 30
    cores: 500m
    start: {takes: 45s}
    scaling: {min: 2, max: 8, target: 70%, request: 500m}
    does: [{logic: {exponential: 30ms}}]
budgets: [{id: p95, figure: latency, step: feed, quantile: 95%, max: 1s}]

# A fix that only just prevents a collapse is tried with many seeds, and enlarged.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      has: {set: {services.app.cores: 3..}, meets: up}
      none: {set: {services.app.cores: 2}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic:
  list:
    background: [{from: 0s, to: 5min, rate: 15/s}]
    rounds:
      - name: rush
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 60/s}, {after: 120s, rate: 60/s}, {after: 130s, rate: 0/s}]
requests: {list: {does: [{call: app}]}}
services:
  app:
    threads: 20
    cores: 1
    does: [{logic: 50ms}, {call: pg}]
    start: {takes: 10s}
    scaling: {min: 2, max: 10, target: 60%}
    calls: {pg: {pool: 20, whenFull: wait, timeout: 2s}}
  pg: {servers: 1, threads: 60, maxConnections: 60, cores: 4, does: [{logic: 5ms}]}
budgets: [{id: up, figure: availability, min: 99.5%}]

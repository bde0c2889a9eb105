# An answer tells a limit once, and names the smaller pools with which more servers were tried.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: services.pg.maxConnections, changes: 1}
    lines: {text: "*smaller pools*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 5min}
traffic: {api: {background: [{from: 0s, to: 5min, rate: 50/s}]}}
requests: {api: {does: [call: app]}}
services:
  app: {servers: 4, threads: 50, start: {takes: 15s}, does: [logic: 15ms, call: pg], calls: {pg: {pool: 20, whenFull: wait, timeout: 3s}}}
  pg: {threads: none, maxConnections: 80, does: [wait: {exponential: 12ms}]}
faults:
  - {kind: restartServers, name: deploy, service: app, drain: 20s, at: 1min}
  - {kind: grayService, name: slow queries, service: pg, delay: 900ms, at: 3min, for: 40s}
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: p90, figure: latency, step: api, quantile: 90%, max: 300ms}

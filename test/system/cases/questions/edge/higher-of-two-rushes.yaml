# Of two rushes, the higher one is varied alone, and named by its time.
x-expect:
  - ask: edge
    findings:
      has: {kind: limit, text: "*spike at 12:01:00*"}
    answer: {edge: {goal: {keptMs: 2000..5999}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  get:
    background: [{from: 0s, to: 90s, rate: 10/s}]
    rounds:
      - {name: at 10, at: 10s, frames: [{after: 0s, rate: 5/s}, {after: 10s, rate: 5/s}]}
      - {name: at 60, at: 60s, frames: [{after: 0s, rate: 40/s}, {after: 10s, rate: 40/s}]}
requests: {get: {does: [{call: web}]}}
services: {web: {servers: 1, threads: 4, queue: 100, does: [{wait: 100ms}]}}
budgets: [{id: fast, figure: latency, step: get, quantile: 95%, max: 1s}]

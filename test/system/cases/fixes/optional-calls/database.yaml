# No advice answers without a database, whose transactions may change data.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: faults.lockTable.off}
    fixes:
      none: {keys: "*.pg.whenFailed"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 0}
traffic: {save: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {save: {does: [call: app]}}
services:
  app: {threads: 20, does: [logic: 30ms, call: pg]}
  pg: {servers: 1, threads: 50, does: [logic: 4ms]}
faults: [{kind: lockTable, service: pg, at: 20s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]

# A pool that a lasting fault would keep saturated is not advised.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.web.calls.pg.pool: 5..6}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 138/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 60, does: [call: pg], calls: {pg: {pool: 3, whenFull: wait, timeout: 2min}}}
  pg: {threads: none, does: [wait: 8ms]}
faults: [{kind: degradeCalls, from: web, to: pg, delay: 21ms, at: 10s}]
budgets: [{id: up, figure: availability, min: 99.9%}]

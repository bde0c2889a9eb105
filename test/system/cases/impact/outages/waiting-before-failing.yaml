# An outage in which requests wait before they begin to fail says until when no answers came.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: standstill, text: "*12:00:32"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 40s, cellular: 40s}, retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {get: {does: [call: web]}}
services:
  web:
    threads: 10
    queue: 2000
    health: {every: 5s, timeout: 1s, failures: 3, answeredBy: threads, whenMore: askNone}
    does: [wait: 50ms, call: db]
  db: {threads: none, does: [wait: 2ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 10s, for: 22s}]
budgets: [{id: up, figure: availability, min: 99%}]

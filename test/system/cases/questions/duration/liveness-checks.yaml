# A fault may last only as long as it fails too few liveness checks, whenever it begins.
x-expect:
  - ask: duration
    answer: {duration: {longestMs: 1..11000}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {page: {does: [{call: web/page}]}}
services:
  web:
    servers: 1
    threads: 20
    start: {takes: 20s}
    health: {every: 5s, failures: 3, needs: db, restart: true, whenMore: askNone}
    does: {page: [{logic: 2ms}]}
  db: {threads: none, does: [{wait: 5ms}]}
faults: [{kind: grayService, service: db, failures: 100%, at: 10.1s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]

# An answer explains the default goal, and a goal that a fault outlasts.
x-expect:
  - ask: cure
    verdict: missed
    notes:
      - {code: counting, goals: back}
      - {code: assumed, text: "*“answered”*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 2min}
traffic: {page: {background: [{from: 0s, to: 2min, rate: 20/s}]}}
requests: {page: {does: [{call: web}]}}
services:
  web:
    servers: 3
    threads: 8
    cores: 2
    start: {takes: 30s}
    health: {needs: db, restart: true, whenMore: askNone, every: 5s}
    does: [{logic: 15ms}, {call: db}]
    calls: {db: {timeout: 3s}}
  db: {threads: 100, cores: 4, does: [{logic: 8ms}]}
faults: [{kind: grayService, name: stall, service: db, frozen: true, at: 30s, for: 20s}]
budgets: [{id: back, figure: recovery, fault: stall, max: 10s}]

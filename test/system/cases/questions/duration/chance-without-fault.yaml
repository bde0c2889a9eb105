# A goal that chance decides without a fault is not blamed on the shortest fault.
x-seeds: 20
x-expect:
  - ask: duration
    findings:
      has: {kind: limit, text: Even without*may be missed.}
    answer: {duration: {longestMs: 10..}}

version: 1
name: locked
defaults: neutral
run: {from: 2026-11-27 10:00, to: 2min}
traffic:
  list: {background: [{from: 0s, to: 2min, rate: 70/s}]}
  save: {background: [{from: 0s, to: 2min, rate: 15/s}]}
  report: {background: [{from: 0s, to: 2min, rate: 0.2/s}]}
client: {timeout: {wifi: 10s, cellular: 10s}, retries: 0}
requests:
  list: {does: [call: rails/list]}
  save: {does: [call: rails/save]}
  report: {does: [call: rails/report], core: false}
services:
  rails:
    servers: 3
    threads: 5
    cores: 2
    does: {list: [logic: 20ms, call: pg/items], save: [logic: 20ms, call: pg/orders], report: [logic: 100ms, call: pg/big]}
    calls: {pg: {pool: 5, whenFull: wait}}
  pg: {threads: none, does: {items: [wait: 8ms], orders: [wait: 15ms], big: [wait: 12s]}}
faults: [{kind: lockTable, service: pg, work: orders, at: 50s, for: 12s}]
budgets: [{id: fast, figure: latency, step: list, max: 1s}]

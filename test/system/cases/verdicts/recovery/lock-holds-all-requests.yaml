# A system has not recovered while a lock holds up all requests, although the last of them are answered.
x-expect:
  - ask: run
    search: none
    verdict: missed
    result: {goals: {only: {value: 12000}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {buy: {does: [call: db/orders], timeout: 10s}}
services: {db: {threads: 500, does: {orders: [wait: 2ms]}}}
faults: [{kind: lockTable, service: db, work: orders, at: 10s, for: 12s}]
budgets: [{id: back, figure: recovery, fault: lockTable, max: 5s}]

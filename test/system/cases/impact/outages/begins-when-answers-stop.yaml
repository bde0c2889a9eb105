# An outage begins when answers stop, not when the first clients give up.
x-expect:
  - ask: run
    search: none
    verdict: missed
    outages: {from: 10..11, to: 18..20, about: buy}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {buy: {does: [call: db/orders], timeout: 8s}}
services: {db: {threads: 900, does: {orders: [wait: 2ms]}}}
faults: [{kind: lockTable, service: db, work: orders, at: 10s, for: 17s}]
budgets: [{id: up, figure: availability, min: 99%}]

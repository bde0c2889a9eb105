# A queue is not called overloaded by messages that a partner's limit holds back.
# Variant: after queue.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {soon: undecided}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 33/s}]}}
requests: {pay: {does: [call: api]}}
services: {api: {threads: 100, does: [publish: receipts, call: psp]}}
partners: {psp: {serviceTime: 100ms, limit: 25/s, whenFull: refuse}}
queues: {receipts: {consumers: 3, serviceTime: 100ms}}
budgets: [{id: soon, figure: queueAge, queue: receipts, max: 40s}]

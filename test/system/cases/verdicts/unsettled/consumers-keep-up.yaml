# A goal on a queue's records has no verdict if its consumers are slightly overloaded.
# Variant: keep up.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {once: met}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {issue: {background: [{from: 0s, to: 60s, rate: 7/s}]}}
requests: {issue: {does: [publish: pdfs]}}
partners: {printer: {serviceTime: 500ms}}
queues: {pdfs: {consumers: {all: 4}, calls: printer}}
budgets: [{id: once, figure: wrongRecords, of: pdfs, max: 0}]

# Met goals have a warning if they rest on a partner that recognises repeated messages.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: model, text: "*recognises*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {event: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {event: {does: [publish: hooks]}}
queues: {hooks: {consumers: {all: 200}, calls: customer, visibilityTimeout: 3s, failure: 0%}}
partners: {customer: {serviceTime: 100ms, timeout: 10s}}
faults: [{kind: grayPartner, partner: customer, delay: 4s, at: 10s, for: 15s}]
budgets: [{id: once, figure: wrongRecords, of: hooks, max: 0}]

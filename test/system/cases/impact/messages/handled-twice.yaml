# Repeated messages are harm, and get a cause and a fix.
x-expect:
  - ask: run
    verdict: missed
    harm: {kind: twice}
    causes: {keys: faults.grayPartner.off, counts: {twice: 0}}
    fixes: {set: {queues.hooks.visibilityTimeout: 8s}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {event: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {event: {does: [publish: hooks]}}
partners: {customer: {serviceTime: 50ms}}
queues: {hooks: {consumers: 100, calls: customer, visibilityTimeout: 2s, unrecognised: 100%, retries: 3}}
faults: [{kind: grayPartner, partner: customer, delay: 3s, at: 10s, for: 5s}]
budgets: [{id: once, figure: wrongRecords, of: hooks, max: 0}]

# If consumers call a partner too often, it is their queue that grows.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {soon: undecided}
    notes: {code: unsettled, text: post *outbox*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {mail: {background: [{from: 0s, to: 60s, rate: 15/s}]}}
requests: {mail: {does: [publish: outbox]}}
partners: {post: {serviceTime: 100ms, limit: 14/s}}
queues: {outbox: {consumers: {all: 10}, calls: post}}
budgets: [{id: soon, figure: queueAge, queue: outbox, max: 60s}]

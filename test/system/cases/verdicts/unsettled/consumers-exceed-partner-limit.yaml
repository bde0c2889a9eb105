# If consumers call a partner too often, one short run cannot tell the growth from chance, but warns of it.
x-expect:
  - ask: run
    search: none
    notes: {code: saturated, text: "*post*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {mail: {background: [{from: 0s, to: 60s, rate: 15/s}]}}
requests: {mail: {does: [publish: outbox]}}
partners: {post: {serviceTime: 100ms, limit: 14/s}}
queues: {outbox: {consumers: {all: 10}, calls: post}}
budgets: [{id: soon, figure: queueAge, queue: outbox, max: 60s}]

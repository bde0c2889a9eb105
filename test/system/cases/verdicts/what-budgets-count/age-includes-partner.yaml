# A goal on the age of messages counts the time for which a partner works on a message.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {fresh: missed}
    harm: {kind: late, about: hooks}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {event: {background: [{from: 0s, to: 60s, rate: 5/s}]}}
requests: {event: {does: [publish: hooks]}}
queues: {hooks: {consumers: {all: 200}, calls: customer, failure: 0%}}
partners: {customer: {serviceTime: 100ms, timeout: 30s}}
faults: [{kind: grayPartner, partner: customer, delay: 12s, at: 10s, for: 15s}]
budgets: [{id: fresh, figure: queueAge, queue: hooks, max: 8s}]

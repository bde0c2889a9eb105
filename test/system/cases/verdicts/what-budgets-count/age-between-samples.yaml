# A goal on the age of messages sees the peak between two samples.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {fresh: missed}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {pay: {does: [publish: mails]}}
queues: {mails: {consumers: {all: 64}, serviceTime: 5ms}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 38s}]
budgets: [{id: fresh, figure: queueAge, queue: mails, max: 35s}]

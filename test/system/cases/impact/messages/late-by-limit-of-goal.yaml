# Messages are late by the limit of their goal.
x-expect:
  - ask: run
    search: none
    verdict: missed
    harm: {kind: late, about: mails, count: 150..299}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {join: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {join: {does: [publish: mails]}}
queues: {mails: {consumers: 20, serviceTime: 20ms}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 30s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 20s}]

# Consumers that stand still for longer than a goal allows have to start sooner, and more of them load their partner.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: faults.stopConsumers.for}
      has: {keys: queues.mails.consumers, notes: side-effect}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 2min}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 15/s}]}}
requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: 4, calls: smtp}}
partners: {smtp: {serviceTime: 200ms}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 30s}]
budgets: [{id: soon, figure: queueAge, max: 20s}]

# Fixes that save lost messages are compared by these messages.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.mails.replayAfter, fewer: missing}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {order: {does: [logic: 10ms, publish: mails]}}
queues: {mails: {consumers: 8, calls: ses}}
partners: {ses: {serviceTime: 200ms, limit: 35/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: mails, at: 40s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 30s}]

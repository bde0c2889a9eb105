# If only messages were late, the fix makes most of them arrive in time.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: queues.mails.consumers, fewer: late}

version: 1
name: stopped consumers
defaults: neutral
run: {to: 4min, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 4min, rate: 30/s}]}}
requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: 5, serviceTime: 100ms, allowedLag: 20s}}
faults: [{kind: stopConsumers, queue: mails, at: 30s, for: 90s}]
budgets: [{id: soon, figure: lateRecords, of: mails, max: 1%}]

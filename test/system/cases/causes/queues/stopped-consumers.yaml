# A queue that catches up after its consumers had stopped is late, but does not fall behind.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: faults.stopConsumers.off, fewer: late}
    timeline:
      none: {event: queueLag, at: 11..}

version: 1
name: hidden cause
defaults: neutral
run: {to: 150s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 150s, rate: 1/s}]}, job: {background: [{from: 0s, to: 150s, rate: 30/s}]}}
requests: {page: {does: [call: web]}, job: {does: [publish: mails]}}
services: {web: {threads: none, does: [logic: 1ms]}}
queues: {mails: {consumers: 4, serviceTime: 100ms, allowedLag: 5s}}
faults: [{kind: stopConsumers, queue: mails, at: 10s, for: 30s}]
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}, {id: soon, figure: lateRecords, of: mails, max: 1%}]

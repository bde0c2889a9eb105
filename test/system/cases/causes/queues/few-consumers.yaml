# If messages were late because a queue has too few consumers, these are the cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: queues.mails.consumers, fewer: late}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}, job: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}, job: {does: [publish: mails]}}
services: {web: {threads: none, does: [logic: 1ms]}}
queues: {mails: {consumers: 3, serviceTime: {exponential: 50ms}, allowedLag: 5s}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}, {id: soon, figure: lateRecords, of: mails, max: 1%}]

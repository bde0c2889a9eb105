# Messages that always fail are the cause, not the idle consumers that wait for them.
x-expect:
  - ask: run
    verdict: missed
    causes:
      first: {keys: queues.events.poison, counts: {missing: 0}, meets: late}
    fixes:
      only: {set: {queues.events.retries: 0}, changes: 1}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {does: [{call: web}]}}
services: {web: {threads: none, does: [{logic: 1ms}, {publish: events}]}}
sets: {count: 1}
queues:
  events:
    partitions: 1
    order: user
    consumers: {all: 1}
    serviceTime: 10ms
    failure: 0%
    poison: 2%
    retries: 100
    retryPause: 1min
    allowedLag: 10s
budgets:
  - {id: answered, figure: availability, steps: [page], min: 99%}
  - {id: late, figure: lateRecords, of: events, max: 1%}

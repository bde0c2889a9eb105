# A change that saves lost messages is advised, although they come late.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.fulfil.replayAfter, counts: {missing: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {order: {does: [publish: fulfil]}}
partners: {warehouse: {serviceTime: 50ms}}
queues: {fulfil: {consumers: 8, calls: warehouse, retries: 1, retryPause: 1s}}
faults: [{kind: grayPartner, partner: warehouse, failures: 100%, at: 5s, for: 15s}]
budgets: [{id: soon, figure: queueAge, queue: fulfil, max: 10s}]

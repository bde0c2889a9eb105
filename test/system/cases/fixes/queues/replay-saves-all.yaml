# A change that saves all missing messages says so, although some of them come late.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.hooks.replayAfter, counts: {missing: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {event: {background: [{from: 0s, to: 4min, rate: 20/s}]}}
requests: {event: {does: [logic: 5ms, publish: hooks]}}
partners: {merchant: {serviceTime: 300ms, timeout: 5s}}
queues: {hooks: {consumers: 10, calls: merchant, retries: 3, retryPause: 2s}}
faults: [{kind: grayPartner, partner: merchant, failures: 100%, at: 1min, for: 40s}]
budgets: [{id: fresh, figure: queueAge, queue: hooks, max: 1min}]

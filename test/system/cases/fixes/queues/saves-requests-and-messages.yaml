# A fix for requests tells the lost messages that it saves, too.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: queues.hooks.replayAfter, counts: {missing: 0}, fewer: unanswered}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {retries: 1}
traffic: {invoice: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {invoice: {does: [call: bill]}}
services:
  bill: {servers: 2, threads: 30, does: [logic: 15ms, call: db, publish: hooks], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
  db: {is: database, threads: none, cores: 2, does: [logic: {exponential: 15ms}]}
partners: {erp: {serviceTime: 100ms, timeout: 5s}}
queues: {hooks: {consumers: 16, calls: erp, retries: 3, retryPause: 2s}}
faults:
  - {kind: grayPartner, partner: erp, failures: 70%, at: 40s, for: 1min}
  - {kind: grayService, service: db, slower: 6, at: 2min, for: 40s}
budgets: [{id: up, figure: availability, min: 99.5%}, {id: soon, figure: queueAge, queue: hooks, max: 30s}]

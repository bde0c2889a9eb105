# A fault that alone loses messages is no minor cause, and a replay of them is advised.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: faults.grayPartner.off, counts: {missing: 0}, facts: {none: {kind: role}}}
    fixes: {keys: queues.hooks.replayAfter, counts: {missing: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 120s, drain: 60s, scale: 1/1}
traffic: {ingest: {background: [{from: 0s, to: 120s, rate: 40/s}]}}
requests: {ingest: {does: [publish: hooks]}}
partners: {customer: {serviceTime: 100ms}}
queues: {hooks: {consumers: 10, calls: customer, retries: 1, retryPause: 1s}}
faults:
  - {kind: grayPartner, partner: customer, failures: 100%, at: 10s, for: 5s}
  - {kind: stopConsumers, queue: hooks, at: 40s, for: 40s}
budgets: [{id: fresh, figure: queueAge, queue: hooks, max: 10s}]

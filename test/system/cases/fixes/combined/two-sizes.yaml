# A size that loses messages alone is found as a pair with a change that saves them.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: [queues.mails.consumers, queues.mails.replayAfter], meets: soon, hasCondition: true}
      none: {more: missing}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {order: {background: [{from: 0s, to: 3min, rate: 25/s}]}}
requests: {order: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, cores: 2, does: [logic: 10ms, publish: mails]}}
queues: {mails: {consumers: 6, calls: smtp, retries: 3, retryPause: 2s}}
partners: {smtp: {serviceTime: 200ms, limit: 30/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: mails, at: 30s, for: 40s}]
budgets: [{id: soon, figure: lateRecords, of: mails, max: 30%}]

# A fix that misses another goal does not end the search.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: partners.ses.limit}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic: {invoice: {background: [{from: 0s, to: 5min, rate: 5/s}, {from: 60s, to: 120s, rate: 30/s}]}}
requests: {invoice: {does: [call: api]}}
services: {api: {servers: 2, threads: 10, cores: 1, does: [logic: 10ms, write: 1, publish: mail]}}
partners: {ses: {serviceTime: 200ms, limit: 14/s, whenFull: refuse}}
queues: {mail: {consumers: 8, calls: ses, retries: 3, retryPause: 2s}}
budgets: [{id: soon, figure: queueAge, queue: mail, max: 30s}, {id: all, figure: wrongRecords, of: mail, max: 0}]

# If other seeds reject a fix, the search goes on with the next one.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: queues.invoices.unrecognised}

version: 1
name: sqs
defaults: neutral
run: {from: 2026-03-02 12:00, to: 5min}
traffic: {upload: {background: [{from: 0s, to: 5min, rate: 4/s}]}}
requests: {upload: {does: [call: api]}}
services: {api: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, publish: invoices]}}
queues: {invoices: {consumers: {all: 20}, calls: erp, visibilityTimeout: 10s, unrecognised: 100%, allowedLag: 2min}}
partners: {erp: {serviceTime: {lognormal: {median: 2s, p99: 6s}}, limit: 50/s}}
faults: [{kind: grayPartner, partner: erp, slower: 6, at: 1min, for: 1min}]
budgets: [{id: right, figure: wrongRecords, of: invoices, max: 0}]

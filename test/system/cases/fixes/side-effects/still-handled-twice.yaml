# Changes that save the same missing messages say how many are still handled twice.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.jobs.replayAfter, counts: {missing: 0, twice: 1..}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 30s, scale: 1/1}
client: {retries: 0}
traffic: {hook: {background: [{from: 0s, to: 60s, rate: 15/s}]}}
requests: {hook: {does: [publish: jobs]}}
partners: {crm: {serviceTime: 100ms, timeout: 60s}}
queues:
  jobs: {consumers: {all: 100}, calls: crm, visibilityTimeout: 3s, retries: 2, retryPause: 1s, unrecognised: 100%, failure: 0%}
faults:
  - {kind: grayPartner, partner: crm, delay: 4s, at: 5s, for: 5s}
  - {kind: grayPartner, partner: crm, failures: 100%, at: 30s, for: 20s}
budgets: [{id: right, figure: wrongRecords, of: jobs, max: 0}]

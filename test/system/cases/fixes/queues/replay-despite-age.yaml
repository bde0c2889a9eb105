# A goal on the age of messages that only their loss meets does not prevent their replay.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.crm.replayAfter, meets: complete}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 60s, scale: 1/1}
traffic: {save: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {save: {does: [publish: crm]}}
partners: {sales: {serviceTime: 20ms}}
queues: {crm: {consumers: {all: 4}, calls: sales, retries: 0, failure: 0%}}
faults: [{kind: grayPartner, partner: sales, failures: 100%, at: 10s, for: 10s}]
budgets:
  - {id: complete, figure: wrongRecords, of: crm, max: 0}
  - {id: soon, figure: queueAge, queue: crm, max: 10s}

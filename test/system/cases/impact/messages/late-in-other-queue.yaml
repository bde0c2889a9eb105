# Late messages of another queue are not told as the price of saving missing ones.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.grayPartner.off, counts: {missing: 0}, meets: hooks, more: []}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {pay: {does: [publish: hooks, publish: ledger]}}
partners: {merchant: {serviceTime: 100ms}}
queues:
  hooks: {consumers: {all: 5}, calls: merchant, retries: 0, failure: 0%}
  ledger: {consumers: {all: 2}, serviceTime: 20ms, failure: 0%}
faults:
  - {kind: grayPartner, partner: merchant, failures: 100%, at: 5s, for: 6s}
  - {kind: stopConsumers, queue: ledger, at: 15s, for: 40s}
budgets:
  - {id: hooks, figure: queueAge, queue: hooks, max: 20s}
  - {id: ledger, figure: queueAge, queue: ledger, max: 6s}

# A goal on latency that only unanswered requests tip says so beside the count of slow answers.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {fast: missed}
    harm: {kind: slow, about: get}
    notes: {code: counting, goals: fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, delay: 2s, at: 10s, for: 5s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 40s, for: 4s}
budgets: [{id: fast, figure: latency, step: get, quantile: 90%, max: 1s}]

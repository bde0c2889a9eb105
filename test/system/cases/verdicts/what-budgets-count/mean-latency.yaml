# A missed goal on the mean latency is told with its figure.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {mean: missed}
    result: {goals: {id: mean, value: 500..510}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {get: {does: [call: bank]}}
partners: {bank: {serviceTime: 500ms}}
budgets: [{id: mean, figure: meanLatency, step: get, max: 400ms, clock: service}]

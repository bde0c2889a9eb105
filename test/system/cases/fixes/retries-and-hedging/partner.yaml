# A retry of calls to a partner is advised only if the partner recognises it.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.till.calls.bank.retries: 1}, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {pay: {does: [call: till]}}
services: {till: {threads: 50, does: [call: bank], calls: {bank: {timeout: 100ms}}}}
partners: {bank: {serviceTime: 50ms}}
faults: [{kind: degradeCalls, from: till, to: bank, loss: 3%, at: 5s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99.5%}]

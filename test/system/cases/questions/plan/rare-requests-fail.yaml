# A fault that fails most requests of a rare kind is not called harmless.
x-expect:
  - ask: plan
    findings: {kind: caveat, text: "*pay requests alone*"}
    answer: {plan: {harmless: {only: "*cms*"}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {view: {background: [{from: 0s, to: 60s, rate: 60/s}]}, pay: {background: [{from: 0s, to: 60s, rate: 1/s}]}}
requests: {view: {does: [call: cms]}, pay: {does: [call: cards]}}
partners: {cms: {serviceTime: 10ms}, cards: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: cms, delay: 10ms, at: 5s, for: 5s}
  - {kind: grayPartner, partner: cards, failures: 100%, at: 10s, for: 45s}
budgets: [{id: up, figure: availability, min: 95%}]

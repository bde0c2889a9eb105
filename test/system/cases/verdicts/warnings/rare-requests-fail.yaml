# A rare kind of requests with a dozen failures is named beside its met goal.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: one-kind}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {view: {background: [{from: 0s, to: 60s, rate: 100/s}]}, admin: {background: [{from: 0s, to: 60s, rate: 1/s}]}}
requests: {view: {does: [logic: 1ms]}, admin: {does: [call: erp]}}
partners: {erp: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: erp, failures: 100%, at: 10s, for: 14s}]
budgets: [{id: up, figure: availability, min: 99%}]

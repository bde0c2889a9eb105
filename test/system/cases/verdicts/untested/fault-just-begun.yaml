# Met goals say that a harmful fault had only just begun.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: untested}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 5/s}]}}
requests: {get: {does: [call: api]}}
partners: {api: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: api, failures: 50%, at: 56s}]
budgets: [{id: up, figure: availability, min: 80%}]

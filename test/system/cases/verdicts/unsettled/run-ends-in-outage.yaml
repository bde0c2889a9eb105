# A goal that is met only because the run ends during an outage gets no verdict.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: undecided}
    notes: {code: unsettled, goals: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: api]}}
partners: {api: {serviceTime: 5ms}}
faults: [{kind: grayPartner, partner: api, failures: 20%, at: 50s}]
budgets: [{id: up, figure: availability, min: 90%}]

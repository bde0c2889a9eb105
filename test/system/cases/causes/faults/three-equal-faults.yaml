# Runs that put one of three faults back are not told as causes.
x-expect:
  - ask: why
    verdict: missed
    causes:
      only: {keys: [faults.0.off, faults.1.off, faults.2.off], counts: {unanswered: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {pay: {does: [{call: bank}]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 100%, at: 10s, for: 3s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 25s, for: 3s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 40s, for: 3s}
budgets: [{id: up, figure: availability, min: 99.9%}]

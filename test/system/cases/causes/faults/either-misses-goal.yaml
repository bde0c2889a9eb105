# A goal that either of two faults misses has both as its cause, although one did most of the harm.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.0.off, changes: 1}
      - {keys: [faults.0.off, faults.1.off], counts: {unanswered: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {pay: {does: [call: cards, call: fraud]}}
partners: {cards: {serviceTime: 10ms}, fraud: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: cards, failures: 100%, at: 10s, for: 20s}
  - {kind: grayPartner, partner: fraud, failures: 100%, at: 45s, for: 3s}
budgets: [{id: up, figure: availability, min: 99%}]

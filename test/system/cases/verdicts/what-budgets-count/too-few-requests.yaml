# An answer says if a goal has too few requests to be met with any change.
x-expect:
  - ask: why
    verdict: missed
    notes: {code: few}
    causes:
      first: {keys: faults.grayPartner.off}
  - ask: cure
    verdict: missed
    notes: {code: few}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {pay: {does: [call: cards]}}
partners: {cards: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: cards, delay: 3s, at: 10s, for: 20s}]
budgets: [{id: fast, figure: latency, step: pay, max: 2s}]

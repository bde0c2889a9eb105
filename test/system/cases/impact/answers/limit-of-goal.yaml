# Slow answers and their cause are counted by the limit of their goal.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    harm: {kind: slow, about: pay}
    causes: {keys: faults.grayPartner.off, fewer: slow fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, delay: 2s, at: 10s, for: 10s}]
budgets: [{id: fast, figure: latency, step: pay, max: 1s, clock: service}]

# The edge of one fault does not hide that another fault misses a goal, too.
x-expect:
  - ask: edge
    findings: {kind: limit, text: "*tax fails*“up” is missed*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {pay: {does: [call: tax, call: cards]}}
partners: {tax: {serviceTime: 10ms}, cards: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 5s, for: 10s}
  - {kind: grayPartner, partner: cards, failures: 100%, at: 30s, for: 20s}
budgets: [{id: up, figure: availability, min: 95%}]

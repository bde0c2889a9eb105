# An item that no request uses has not sold out.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.grayPartner.off}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}, look: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {pay: {does: [call: bank, call: card, call: sms]}, look: {does: [call: photos]}}
partners: {bank: {serviceTime: 20ms}, card: {serviceTime: 20ms}, sms: {serviceTime: 20ms}, photos: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 20s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
items: {tally: {count: 1}}

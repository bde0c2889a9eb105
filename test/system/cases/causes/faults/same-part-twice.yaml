# Two faults of one part are told apart by their times.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.0.off, text: "*12:00:05", changes: 1}
      - {keys: faults.1.off, text: "*12:00:40", changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}, look: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {pay: {does: [call: bank, call: card, call: sms]}, look: {does: [call: photos]}}
partners: {bank: {serviceTime: 20ms}, card: {serviceTime: 20ms}, sms: {serviceTime: 20ms}, photos: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 5s, for: 10s},{kind: grayPartner, partner: bank, failures: 100%, at: 40s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99.9%}]

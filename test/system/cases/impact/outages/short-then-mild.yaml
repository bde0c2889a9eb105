# A short outage and the long, mild time after it have a share each.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages:
      - {from: 4..6, to: 14..16, about: pay, share: 0.55..0.65}
      - {from: 14..16, to: 50..59, about: pay, share: 0.05..0.1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 60%, at: 5s, for: 10s}
  - {kind: grayPartner, partner: bank, failures: 10%, at: 15s, for: 40s}

# Faults with ten calm seconds or more between them have an outage each.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages:
      - {from: 19..21, to: 29..31}
      - {from: 39..41, to: 49..51}
      - {from: 239..241, to: 259..261}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 5min, rate: 10/s}]}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 100%, at: 20s, for: 10s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 40s, for: 10s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 4min, for: 20s}

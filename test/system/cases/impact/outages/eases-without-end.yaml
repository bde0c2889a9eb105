# An outage that only eases is not told as over.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages:
      - {from: 9..11, to: 29..31}
      - {from: 29..31, isOpenEnded: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {get: {does: [call: api]}}
partners: {api: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: api, failures: 100%, at: 10s, for: 20s}
  - {kind: grayPartner, partner: api, failures: 5%, at: 30s}

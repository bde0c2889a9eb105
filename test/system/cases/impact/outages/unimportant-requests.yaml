# An outage of requests that are no core requests is told, if it has a time of its own.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages:
      - {about: search}
      - {from: 39..41, about: suggest}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {search: {background: [{from: 0s, to: 60s, rate: 20/s}]}, suggest: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {search: {does: [call: index]}, suggest: {core: false, does: [call: words]}}
partners: {index: {serviceTime: 10ms}, words: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: index, failures: 100%, at: 10s, for: 10s}
  - {kind: grayPartner, partner: words, failures: 100%, at: 40s, for: 10s}

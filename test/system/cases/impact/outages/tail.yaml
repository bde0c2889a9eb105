# Fewer losses that follow an outage without a break have an end of their own.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: losses, text: "*until 12:02:*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 200s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 200s, rate: 40/s}]}}
requests: {get: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 100%, at: 10s, for: 100s}
  - {kind: grayPartner, partner: bank, failures: 8%, at: 110s, for: 40s}

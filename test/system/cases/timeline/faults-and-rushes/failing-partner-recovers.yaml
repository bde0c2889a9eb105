# The incident of a failing partner has the time until its last unanswered request.
# Variant: recovers.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    result: {incidents: {first: {recoveredAfterMs: 18400..21600}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 1min, rate: 20/s}]}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 10s, for: 20s}]

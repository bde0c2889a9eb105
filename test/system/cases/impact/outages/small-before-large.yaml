# A small outage before a large one keeps its time.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages: [{from: 1..3}, {from: 34..36}]
    timeline: {event: recovery, at: 6..8}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {get: {does: [call: crm]}}
partners: {crm: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: crm, failures: 30%, at: 2s, for: 5s}, {kind: grayPartner, partner: crm, failures: 100%, at: 35s}]

# An outage of rare requests ends with its last losses, although its last seconds have fewer.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages: {from: 9..11, to: 34..35}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 1min, rate: 20/s}]}}
requests: {pay: {does: [call: psp]}}
partners: {psp: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: psp, failures: 60%, at: 10s, for: 20s}, {kind: grayPartner, partner: psp, failures: 25%, at: 30s, for: 4s}]

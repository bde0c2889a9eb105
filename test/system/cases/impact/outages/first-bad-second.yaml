# An outage begins with its first bad second, even if it gets worse after that.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages: {from: 9..11, to: 43..45}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1min, rate: 200/s}]}}
requests: {get: {does: [call: maps]}}
partners: {maps: {serviceTime: 5ms}}
faults:
  - {kind: grayPartner, partner: maps, failures: 25%, at: 10s, for: 4s}
  - {kind: grayPartner, partner: maps, failures: 60%, at: 14s, for: 30s}

# A standby is not advised if another fault loses the same requests.
# Variant: by one fault.
x-expect:
  - ask: run
    verdict: missed
    lines: {kind: standby, about: maps}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {get: {does: [call: api]}}
services:
  api: {threads: 50, does: [call: geo], calls: {geo: {timeout: 300ms}}}
  geo: {threads: 30, does: [call: maps]}
partners: {maps: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: maps, failures: 100%, at: 10s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]

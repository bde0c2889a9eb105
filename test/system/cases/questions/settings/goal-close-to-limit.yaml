# Ranges of settings do not claim a goal that is too close to its limit.
x-expect:
  - ask: settings
    findings:
      has: [{kind: noWorse}, {kind: close}]
      none: {kind: limit}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {pay: {does: [call: web]}}
services: {web: {threads: 20, does: [call: bank], calls: {bank: {timeout: 1s}}}}
partners: {bank: {serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: bank, failures: 5%, at: 0s}]
budgets: [{id: close, figure: availability, min: 94.5%}, {id: half, figure: availability, min: 50%}]

# An answer warns of lost messages that no goal counts.
x-expect:
  - ask: why
    verdict: met
    harm: {kind: missing, about: receipts}
    tone: warn

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 2/s}]}}
requests: {pay: {does: [publish: receipts]}}
partners: {smtp: {serviceTime: 50ms}}
queues: {receipts: {consumers: 2, calls: smtp, retries: 2, retryPause: 1s}}
faults: [{kind: grayPartner, partner: smtp, failures: 100%, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 90%}]

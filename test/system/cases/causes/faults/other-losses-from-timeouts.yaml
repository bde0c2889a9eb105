# A fault is not charged with other losses.
# Variant: from timeouts.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: faults.grayPartner.off, counts: {unanswered: 1..}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 40/s}]}, refund: {background: [{from: 0s, to: 60s, rate: 2/s}]}}
requests: {get: {does: [call: post]}, refund: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}, post: {serviceTime: {exponential: 100ms}, timeout: 450ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 5s, for: 40s}, ]
budgets: [{id: up, figure: availability, min: 98%}]

# A fault is the cause of unanswered requests, even if more messages are missing without it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.grayPartner.off, counts: {unanswered: 0}, meets: up, more: missing}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {pay: {does: [call: bank, publish: mails]}}
partners: {bank: {serviceTime: 20ms}}
queues: {mails: {consumers: {all: 1}, serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 40s, for: 15s}]
budgets: [{id: up, figure: availability, min: 99.9%}]

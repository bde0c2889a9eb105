# Messages of a batch behind a call that is never answered stay unhandled.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    harm:
      - {kind: missing, about: crm}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {join: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {join: {does: [publish: crm]}}
partners: {sales: {serviceTime: 100ms}}
queues: {crm: {consumers: {all: 8}, calls: sales, batch: {size: 10, wait: 1s}}}
faults: [{kind: grayPartner, partner: sales, silent: 2%, at: 10s, for: 5s}]

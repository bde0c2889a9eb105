# Lost messages get a cause although all goals are met, and a fault at the same time is not named.
x-expect:
  - ask: run
    search: causes
    verdict: met
    causes:
      has: {keys: faults.grayPartner.off}
      none: {keys: faults.grayService.off}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {home: {background: [{from: 0s, to: 60s, rate: 50/s}]}, buy: {background: [{from: 0s, to: 60s, rate: 5/s}]}}
requests: {home: {does: [call: web]}, buy: {does: [publish: invoices]}}
services: {web: {servers: 4, threads: 20, does: [logic: 5ms]}}
partners: {erp: {serviceTime: 50ms}}
queues: {invoices: {consumers: {all: 4}, calls: erp, retries: 0}}
faults:
  - {kind: grayService, service: web, slower: 2, at: 5s}
  - {kind: grayPartner, partner: erp, failures: 100%, at: 30s, for: 20s}
budgets: [{id: up, figure: availability, min: 99%}]

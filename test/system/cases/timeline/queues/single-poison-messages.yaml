# Single messages that always fail do not make a queue fall behind.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      has: {event: queueLag, at: 29..31, text: "*so far behind*"}
      none: {event: queueLag, at: ..28}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {join: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {join: {does: [publish: crm]}}
partners: {sales: {serviceTime: 100ms}}
queues: {crm: {consumers: {all: 4}, calls: sales, retries: 5, retryPause: 5s, poison: 1%}}
faults: [{kind: grayPartner, partner: sales, failures: 100%, at: 30s, for: 20s}]

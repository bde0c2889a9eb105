# The course of a run has the second in which answers stopped, and each opening of a breaker.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      - {event: standstill, at: 13..14}
      - {event: breaker, at: 50..52}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 90s, rate: 40/s}]}}
requests: {get: {does: [call: api]}}
services:
  api: {threads: 100, does: [call: db], calls: {db: {breaker: {failures: 10%, open: 20s}}}}
partners: {db: {serviceTime: 5ms}}
faults:
  - {kind: grayPartner, partner: db, failures: 100%, at: 13s, for: 2s}
  - {kind: grayPartner, partner: db, failures: 100%, at: 50s, for: 2s}

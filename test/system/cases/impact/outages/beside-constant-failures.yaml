# A kind of requests that always fails is not merged with the short outage of another kind.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages:
      - {from: 19..21, to: 30..39, about: book}
      - {isOpenEnded: true, about: export}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {book: {background: [{from: 0s, to: 60s, rate: 20/s}]}, export: {background: [{from: 0s, to: 60s, rate: 2/s}]}}
requests: {book: {does: [call: pay]}, export: {timeout: 500ms, does: [logic: 2s]}}
partners: {pay: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: pay, failures: 100%, at: 20s, for: 10s}]

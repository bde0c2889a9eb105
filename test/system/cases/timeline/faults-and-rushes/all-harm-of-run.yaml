# A fault has the harm at its time, even without proof that it is the cause.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: users, text: "*ship requests*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0}
traffic: {ship: {background: [{from: 0s, to: 4min, rate: 20/s}]}}
requests: {ship: {does: [call: api]}}
services: {api: {threads: 20, does: [logic: 5ms, call: carrier]}}
partners: {carrier: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: carrier, failures: 3%, at: 1min, for: 1min}]

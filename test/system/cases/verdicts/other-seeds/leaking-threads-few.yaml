# A run that meets its goal by luck says how many other seeds miss it.
# Variant: few.
x-expect:
  - ask: run
    search: causes
    verdict: undecided
    notes: {code: chance}
    result: {goals: {first: {isKept: true}}}
    tone: warn

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 24, does: [call: tax]}}
partners: {tax: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: tax, silent: 10%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]

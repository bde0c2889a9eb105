# A rush is no cause if the same share of the requests fails without it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    harm: {kind: unanswered}
    causes:
      none: {keys: traffic.*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
client: {retries: 0}
traffic:
  pay:
    background: [{from: 0s, to: 5min, rate: 5/s}]
    rounds:
      - name: rush
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 60/s}, {after: 120s, rate: 60/s}, {after: 130s, rate: 0/s}]
requests: {pay: {timeout: 400ms, does: [{call: shop}]}}
services: {shop: {servers: 2, threads: 50, does: [{logic: 3ms}, {call: bank}]}}
partners: {bank: {serviceTime: {exponential: 300ms}}}
budgets: [{id: up, figure: availability, min: 99.5%}]

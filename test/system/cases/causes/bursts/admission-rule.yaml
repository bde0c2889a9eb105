# A rule that admits half of the requests is the cause, and the rush beside it is none.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only: {keys: requests.reserve.admit, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic:
  reserve:
    background: [{from: 0s, to: 5min, rate: 5/s}]
    rounds:
      - name: rush
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 60/s}, {after: 120s, rate: 60/s}, {after: 130s, rate: 0/s}]
requests: {reserve: {admit: 50%, does: [{call: shop}]}}
services: {shop: {servers: 2, threads: 20, does: [{logic: 30ms}]}}
budgets: [{id: up, figure: availability, min: 99.5%}]

# A row that is asked for more turns than it has gets no verdict, however short the run.
# Variant: keeps up.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {up: met}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 10s, drain: 10s, scale: 1/1}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 7/s}]}}
requests: {buy: {does: [take: seats]}}
items: {seats: {stock: 1000, turn: 100ms}}
budgets: [{id: up, figure: availability, min: 90%}]

# A row that is asked for more turns than it has gets no verdict, however short the run.
# Variant: overloaded.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: undecided}
    notes: {code: unsettled, text: seats *}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 10s, drain: 10s, scale: 1/1}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 10.2/s}]}}
requests: {buy: {does: [take: seats]}}
items: {seats: {stock: 1000, turn: 100ms}}
budgets: [{id: up, figure: availability, min: 90%}]

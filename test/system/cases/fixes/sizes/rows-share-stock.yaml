# More rows of an item share its stock.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {items.seats.count: 2, items.seats.stock: 3k}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {buy: {does: [take: seats]}}
items: {seats: {count: 1, stock: 6000, turn: 20ms}}
budgets: [{id: up, figure: availability, min: 99%}]

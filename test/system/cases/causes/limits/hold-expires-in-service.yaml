# A hold that expires within a service misses a goal on lapsed holds, is not tried again, and is the cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    goals: {held: missed}
    causes: {keys: items.seats.hold}
    harm:
      none: {kind: retries}
    result: {totals: {pay: {answered: {full: 0}, failed: {lapsed: 1..}}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 3}
traffic: {take: {background: [{from: 0s, to: 40s, rate: 10/s}]}}
items: {seats: {stock: 10k, hold: 1s}}
requests: {take: {does: [call: shop/take], then: [{request: pay, after: 2s}]}, pay: {does: [call: shop/pay]}}
services: {shop: {threads: 50, does: {take: [take: seats], pay: [keep: seats]}}}
budgets: [{id: held, figure: lapsed, step: pay, max: 1%}]

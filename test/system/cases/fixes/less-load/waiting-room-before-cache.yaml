# A waiting room comes before a cache, and lets the same number of people in.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first:
        hasCondition: true
        set: {traffic.buy.rounds.0.frames: "[{after: 0s, rate: 32.7/s}, {after: 55s, rate: 32.7/s}]"}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  buy:
    rounds: [{name: doors open, at: 5s, frames: [{after: 0s, rate: 90/s}, {after: 20s, rate: 90/s}]}]
requests: {buy: {does: [call: shop]}}
services:
  shop: {threads: 500, does: [call: seats]}
  seats: {threads: 4, queue: 20, does: [wait: 100ms]}
budgets: [{id: sales, figure: availability, min: 95%}]

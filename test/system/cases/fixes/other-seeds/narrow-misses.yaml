# A value that many runs miss narrowly gives way to a better one, which some runs still leave undecided.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.shop.calls.tax.breaker.open: 1s}, unsure: carts}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0}
traffic: {cart: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {cart: {does: [call: shop]}}
services:
  shop: {servers: 3, threads: 50, cores: 2, does: [logic: 10ms, call: tax], calls: {tax: {timeout: 1s, breaker: {inARow: 20, open: 60s}}}}
partners: {tax: {serviceTime: 150ms, limit: 200/s}}
faults: [{at: 1min, kind: grayPartner, partner: tax, failures: 100%, for: 3s}]
budgets: [{id: carts, figure: availability, min: 96.9%}]

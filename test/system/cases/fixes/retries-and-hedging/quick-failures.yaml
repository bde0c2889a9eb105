# Calls that fail at once now and then are retried.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.shop.calls.tax.retries: 3}, meets: carts, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {cart: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {cart: {does: [call: shop]}}
services:
  shop: {servers: 3, threads: 50, cores: 2, does: [logic: 10ms, call: tax], calls: {tax: {timeout: 1s}}}
partners: {tax: {serviceTime: 150ms, limit: 200/s}}
faults: [{at: 1min, kind: grayPartner, partner: tax, failures: 20%, for: 1min}]
budgets: [{id: carts, figure: availability, min: 99.5%}]

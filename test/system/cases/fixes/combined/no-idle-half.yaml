# A fix has no half that does nothing.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.shop.calls.recs.timeout, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {cart: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {cart: {does: [call: shop]}}
services:
  shop: {servers: 3, threads: 50, cores: 2, does: [logic: 10ms, call: recs], calls: {recs: {timeout: 1500ms, whenFailed: goOn}}}
  recs: {servers: 3, threads: 20, does: [wait: 60ms]}
faults: [{at: 1min, kind: grayService, service: recs, delay: 1200ms, for: 50s}]
budgets: [{id: carts, figure: latency, step: cart, clock: service, max: 600ms}]

# A change with which an item no longer sells out sells less, too.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      none: {set: {actions: "*requests.buy.admit*"}}
    answer: {search: {tried: {set: "actions=*requests.buy.admit*", drawback: {kind: sellsLess}}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic:
  browse: {background: [{from: 0s, to: 3min, rate: 30/s}]}
  buy:
    rounds:
      - name: drop
        at: 60s
        frames: [{after: 0s, rate: 0/s}, {after: 2s, rate: 70/s}, {after: 30s, rate: 50/s}, {after: 40s, rate: 0/s}]
items: {sneaker: {count: 1, stock: 500, hold: 20s}}
requests:
  browse: {does: [{call: shop/browse}], timeout: 3s, retries: 1}
  buy: {does: [{call: shop/buy}], timeout: 5s, retries: 1, then: [{request: pay, share: 80%, after: {exponential: 10s}}]}
  pay: {does: [{call: shop/pay}], timeout: 8s, retries: 1}
services:
  shop:
    servers: 2
    threads: 12
    cores: 2
    does: {browse: [{logic: 10ms}, {read: 1}], buy: [{logic: 15ms}, {take: sneaker}], pay: [{logic: 10ms}, {call: psp}, {keep: sneaker}]}
partners: {psp: {serviceTime: 1s, connections: 10}}
budgets:
  - {id: browse-ok, figure: availability, steps: [browse], min: 99.9%}
  - {id: pay-ok, figure: availability, steps: [pay], min: 99%}

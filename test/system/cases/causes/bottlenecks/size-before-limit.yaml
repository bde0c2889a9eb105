# A size that does nearly all the harm comes before a limit that does the rest.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: partners.psp.connections, changes: 1}
      has: {keys: items.shoes.hold}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {timeout: {wifi: 6s, cellular: 6s}, retries: 1}
traffic:
  reserve:
    rounds: [{name: drop, at: "08:01", frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 120/s}, {after: 60s, rate: 5/s}, {after: 2min, rate: 0/s}]}]
items: {shoes: {count: 1, stock: 1000, hold: 60s}}
partners: {psp: {serviceTime: 800ms, connections: 8, timeout: 5s}}
services:
  shop: {servers: 3, threads: 25, cores: 2, does: {reserve: [logic: 10ms, take: shoes], pay: [logic: 5ms, call: psp, keep: shoes]}}
requests:
  reserve: {does: [call: shop/reserve], then: [{request: pay, share: 80%, after: {exponential: 15s}}]}
  pay: {does: [call: shop/pay]}
budgets: [{id: paid, figure: availability, steps: [pay], min: 99.5%}]

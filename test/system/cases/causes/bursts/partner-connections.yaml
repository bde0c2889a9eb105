# The connections of a partner that a burst runs into are the cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: partners.psp.connections}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 1}
traffic:
  reserve:
    background: [{from: 0s, to: 3min, rate: 2/s}]
    rounds: [{name: drop, at: 30s, frames: [{after: 0s, rate: 0/s}, {after: 2s, rate: 120/s}, {after: 20s, rate: 0/s}]}]
items:
  shoes: {count: 2, stock: 300, hold: 30s}
partners: {psp: {serviceTime: 600ms, connections: 5, timeout: 10s}}
requests:
  reserve: {does: [{call: shop}, {take: shoes}], then: [{request: pay, share: 80%, after: {exponential: 10s}}]}
  pay: {does: [{call: psp}, {keep: shoes}]}
services:
  shop: {servers: 2, threads: 20, cores: 2, does: [{logic: 15ms}]}
budgets:
  - {id: pay-ok, figure: availability, steps: [pay], min: 97%}
  - {id: reserve-ok, figure: availability, steps: [reserve], min: 99%}

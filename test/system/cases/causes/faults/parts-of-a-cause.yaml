# Each part of a joint cause is also left out alone.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: [items.seats.hold, traffic.reserve.rounds.0.frames]}
      has: [{keys: items.seats.hold, changes: 1}, {keys: traffic.reserve.rounds.0.frames, changes: 1}]

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  reserve:
    background: [{from: "08:00", to: "08:04", rate: 2/s}]
    rounds: [{name: drop, at: "08:00:30", frames: [{after: 0s, rate: 60/s}, {after: 60s, rate: 5/s}]}]
items: {seats: {count: 2, stock: 400, hold: 20s}}
partners: {psp: {serviceTime: 800ms, connections: 10, timeout: 4s}}
services:
  shop: {servers: 2, threads: 30, cores: 2, does: {reserve: [logic: 10ms, take: seats], pay: [logic: 10ms, call: psp, keep: seats]}}
requests:
  reserve: {does: [call: shop/reserve], then: [{request: pay, share: 70%, after: {exponential: 15s}}]}
  pay: {does: [call: shop/pay]}
budgets:
  - {id: pay-ok, figure: availability, steps: [pay], min: 98%}
  - {id: reserve-fast, figure: latency, step: reserve, max: 1s}

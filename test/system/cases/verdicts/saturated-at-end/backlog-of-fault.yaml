# Consumers that only work off the backlog of a fault are not called saturated.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes:
      none: {code: saturated}
    timeline:
      only: [{event: fault}, {event: queueLag, part: events}]

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 4min, rate: 35/s}]}}
requests: {order: {does: [call: api]}}
services: {api: {threads: 30, does: [logic: 2ms, publish: events]}}
queues: {events: {consumers: 2, serviceTime: 40ms, allowedLag: 3min}}
faults: [{kind: stopConsumers, queue: events, at: 1min, for: 55s}]
budgets: [{id: up, figure: availability, min: 99%}]

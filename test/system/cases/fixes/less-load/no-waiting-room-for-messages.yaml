# Late messages get no waiting room in which people wait longer than the messages did.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only: {keys: queues.events.consumers, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {ping: {rounds: [{name: rush, at: 2s, frames: [{after: 0s, rate: 100/s}, {after: 8s, rate: 100/s}, {after: 9s, rate: 0/s}]}]}}
requests: {ping: {does: [publish: events]}}
queues: {events: {consumers: {all: 1}, serviceTime: 20ms, allowedLag: 2s}}
budgets: [{id: fresh, figure: queueAge, queue: events, max: 3s}]

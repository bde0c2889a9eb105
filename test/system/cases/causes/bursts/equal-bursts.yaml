# Equal bursts are left out together. The cause is the size that they show to be too small.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only: {keys: services.hub.threads, counts: {unanswered: 0}}
    result:
      reruns: {set: [traffic.sync.rounds.0.*, traffic.sync.rounds.1.*, traffic.sync.rounds.2.*]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  sync:
    background: [{from: 0s, to: 60s, rate: 4/s}]
    rounds:
      - {name: timer10, at: 10s, frames: [{after: 0s, rate: 100/s}, {after: 2s, rate: 100/s}]}
      - {name: timer25, at: 25s, frames: [{after: 0s, rate: 100/s}, {after: 2s, rate: 100/s}]}
      - {name: timer40, at: 40s, frames: [{after: 0s, rate: 100/s}, {after: 2s, rate: 100/s}]}
requests: {sync: {does: [{call: hub}]}}
services: {hub: {threads: 4, queue: 10, does: [{logic: 100ms}]}}
budgets: [{id: up, figure: availability, min: 99%}]

# A waiting room spreads every rush.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: [traffic.play.rounds.0.frames, traffic.play.rounds.1.frames], hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  play:
    rounds:
      - {name: r5, at: 5s, frames: [{after: 0s, rate: 100/s}, {after: 5s, rate: 100/s}]}
      - {name: r35, at: 35s, frames: [{after: 0s, rate: 100/s}, {after: 5s, rate: 100/s}]}
requests: {play: {does: [{call: drm}]}}
services: {drm: {threads: 2, cores: 1, queue: 10, does: [{logic: 16ms}]}}
budgets: [{id: up, figure: availability, min: 99%}]

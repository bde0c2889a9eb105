# The burst that a scaling rule followed too late is a cause beside that rule.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only: [{keys: traffic.feed.rounds.0.frames}, {keys: services.api.start.takes}]

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  feed:
    background: [{from: 0s, to: 3min, rate: 40/s}]
    rounds:
      - name: push
        at: 30s
        frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 110/s}, {after: 90s, rate: 50/s}, {after: 120s, rate: 0/s}]
requests: {feed: {does: [{call: api}]}}
services:
  api:
    servers: 3
    threads: 20
    cores: 1
    start: {takes: 40s}
    scaling: {by: cores, target: 70%, min: 3, max: 12}
    does: [{logic: {exponential: 40ms}}]
budgets: [{id: up, figure: availability, min: 99.5%}]

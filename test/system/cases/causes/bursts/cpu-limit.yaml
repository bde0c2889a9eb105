# A rush is named beside the CPU limit that it runs into.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: services.pod.cores}
      - {keys: traffic.get.rounds.0.frames}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic:
  get:
    background: [{from: 0s, to: 5min, rate: 10/s}]
    rounds:
      - name: rush
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 60/s}, {after: 120s, rate: 60/s}, {after: 130s, rate: 0/s}]
requests: {get: {does: [{call: pod}]}}
services: {pod: {servers: 3, threads: 8, cores: 500m, does: [{logic: 30ms}]}}
budgets: [{id: up, figure: availability, min: 99.5%}]

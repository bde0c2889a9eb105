# A cause with a line of its own is not named in the line before it, too.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      has: {keys: traffic.find.rounds.0.frames, changes: 1}
      none: {keys: traffic.*, changes: 2..}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic:
  find:
    background: [{from: 0s, to: 4min, rate: 20/s}]
    rounds:
      - name: rush
        at: 50s
        frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 50/s}, {after: 60s, rate: 50/s}, {after: 65s, rate: 0/s}]
requests: {find: {does: [{call: api}]}}
services:
  api:
    threads: 40
    cores: 2
    scaling: {min: 2, max: 12, target: 50%}
    start: {takes: 10s}
    does: [{logic: 70ms}, {call: db}]
    calls: {db: {pool: 15, whenFull: wait, timeout: 2s}}
  db: {threads: none, maxConnections: 60, does: [{wait: 15ms}]}
budgets: [{id: up, figure: availability, min: 99.5%}]

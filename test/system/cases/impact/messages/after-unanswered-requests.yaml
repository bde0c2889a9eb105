# Unanswered requests that miss a goal come before late messages that meet theirs.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.stopConsumers.off, counts: {unanswered: 0}}
    harm:
      first: {kind: unanswered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {track: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {track: {does: [publish: events]}}
queues: {events: {consumers: {all: 4}, serviceTime: 100ms, depthMax: 500, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: events, at: 5s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}, {id: lag, figure: queueAge, queue: events, max: 40s}]

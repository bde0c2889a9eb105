# A backlog that shrinks is no growth, although its oldest message is older than after the burst.
x-expect:
  - ask: run
    search: none
    verdict: met

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 6min, scale: 1/1}
traffic:
  hook:
    background: [{from: 0s, to: 6min, rate: 40/s}]
    rounds: [{name: import, at: 60s, frames: [{after: 0s, rate: 90/s}, {after: 60s, rate: 90/s}]}]
requests: {hook: {does: [{publish: sync}]}}
queues: {sync: {consumers: {all: 7}, serviceTime: 150ms}}
budgets: [{id: fresh, figure: queueAge, queue: sync, max: 3min}]

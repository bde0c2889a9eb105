# A queue that loses messages gets enough places for all of them.
x-expect:
  - ask: run
    verdict: noGoals
    fixes: {keys: queues.ledger.depthMax, counts: {missing: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {event: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {event: {does: [publish: ledger]}}
queues: {ledger: {consumers: {all: 6}, serviceTime: 80ms, depthMax: 170, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: ledger, at: 5s, for: 20s}]

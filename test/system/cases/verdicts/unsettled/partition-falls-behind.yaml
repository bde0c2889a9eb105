# A partition whose owner falls behind leaves no verdict, although most consumers are idle.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {lag: undecided}
    notes: {code: unsettled, text: "*clicks*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 120s, scale: 1/1}
traffic: {track: {background: [{from: 0s, to: 120s, rate: 60/s}]}}
requests: {track: {does: [publish: clicks]}}
queues: {clicks: {partitions: 6, readBy: owner, largest: 25%, consumers: {all: 6}, serviceTime: 55ms}}
budgets: [{id: lag, figure: queueAge, queue: clicks, max: 2min}]

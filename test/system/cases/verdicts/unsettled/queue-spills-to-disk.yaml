# An overloaded queue that spills messages to disks gets no verdict.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {lag: undecided}
    notes: {code: unsettled}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {event: {background: [{from: 0s, to: 60s, rate: 22/s}]}}
requests: {event: {does: [publish: events]}}
queues: {events: {consumers: 4, serviceTime: 200ms, depthMax: 50}}
budgets: [{id: lag, figure: queueAge, queue: events, max: 10min}]

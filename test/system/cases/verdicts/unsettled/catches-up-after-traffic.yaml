# A queue that catches up only after the traffic has ended leaves no verdict on the time that it takes.
# Variant: after traffic.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {soon: undecided}
    notes: {code: unsettled, text: bills *}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 60s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {order: {does: [publish: bills]}}
queues: {bills: {consumers: {all: 2}, serviceTime: 90ms, allowedLag: 2s}}
faults: [{kind: stopConsumers, name: deploy, queue: bills, at: 5s, for: 15s}]
budgets: [{id: soon, figure: allRight, of: bills, fault: deploy, max: 90s}]

# A queue that will be full soon after the run, and then fails requests, leaves no verdict.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: undecided}
    notes: {code: unsettled, text: billing *}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 70/s}]}}
requests: {order: {does: [publish: billing]}}
queues: {billing: {consumers: {all: 4}, serviceTime: 60ms, depthMax: 1000, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]

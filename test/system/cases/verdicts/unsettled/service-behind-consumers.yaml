# A service that only consumers overload leaves goals on requests alone.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: met, soon: undecided}
    notes: {code: unsettled, text: encoder *}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {upload: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {upload: {does: [publish: jobs]}}
services: {encoder: {servers: 4, threads: 8, cores: 4, does: [logic: 1650ms]}}
queues: {jobs: {consumers: {all: 32}, calls: encoder}}
budgets: [{id: up, figure: availability, min: 90%}, {id: soon, figure: queueAge, queue: jobs, max: 2min}]

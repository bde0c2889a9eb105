# Met goals say if the consumers of a queue have not caught up when the traffic ends.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: saturated}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 120s, drain: 60s, scale: 1/1}
traffic: {upload: {background: [{from: 0s, to: 20s, rate: 5/s}, {from: 20s, to: 120s, rate: 11/s}]}}
requests: {upload: {does: [publish: jobs]}}
queues: {jobs: {consumers: {all: 1}, serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 99%}]

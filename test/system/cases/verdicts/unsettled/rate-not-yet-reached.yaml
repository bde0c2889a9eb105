# A rate of messages that the run does not reach is told with its condition.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    notes: {code: unsettled, text: "*once all requests succeed*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {upload: {background: [{from: 0s, to: 1min, rate: 30/s}]}}
requests: {upload: {does: [call: scanner, publish: index]}}
services: {scanner: {threads: 2, queue: 5, does: [wait: 80ms]}}
queues: {index: {consumers: 2, serviceTime: 75ms}}
budgets: [{id: indexed, figure: queueAge, queue: index, max: 5s}]

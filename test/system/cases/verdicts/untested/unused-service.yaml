# Met goals say if nobody called a service while it was lost.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: untested}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {find: {background: [{from: 0s, to: 10s, rate: 20/s}]}, page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {find: {does: [call: search]}, page: {does: [read: 1]}}
services: {search: {threads: 10, does: [wait: 5ms]}}
faults: [{kind: loseServers, service: search, at: 30s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]

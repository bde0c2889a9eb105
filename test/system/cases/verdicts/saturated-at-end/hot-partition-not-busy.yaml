# A hot partition has a warning only if it keeps its consumer busy.
# Variant: not busy.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes:
      none: {code: saturated}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {track: {background: [{from: 0s, to: 60s, rate: 12/s}]}}
requests: {track: {does: [publish: events]}}
queues: {events: {partitions: 6, consumers: {all: 6}, readBy: owner, largest: 35%, serviceTime: 120ms}}
budgets: [{id: up, figure: availability, min: 99%}]

# Messages that a full queue drops were never handled, and are not late.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    harm:
      has: {kind: missing, about: audit}
      none: {kind: late}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {act: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {act: {does: [publish: audit]}}
queues: {audit: {consumers: {all: 8}, serviceTime: 10ms, depthMax: 100, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: audit, at: 10s, for: 20s}]

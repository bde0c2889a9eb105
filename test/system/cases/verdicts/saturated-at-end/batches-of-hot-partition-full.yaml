# A hot partition is saturated only if its batches are full.
# Variant: full.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    harm: {kind: late}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1}
traffic: {event: {background: [{from: 0s, to: 2min, rate: 80/s}]}}
requests: {event: {does: [logic: 1ms, publish: events]}}
queues: {events: {consumers: {all: 6}, partitions: 6, readBy: owner, largest: 40%, batch: {size: 10, serviceTime: 400ms}}}

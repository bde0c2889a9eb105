# The answer on recovery names the queue that is overloaded without any fault.
x-expect:
  - ask: edge
    findings: {kind: overload, text: "*queue events*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {track: {background: [{from: 0s, to: 60s, rate: 22/s}]}}
requests: {track: {does: [publish: events]}}
queues: {events: {partitions: 6, consumers: {all: 6}, readBy: owner, largest: 35%, serviceTime: 120ms}}
budgets: [{id: up, figure: availability, min: 99%}]
faults: [{kind: stopConsumers, queue: events, at: 20s, for: 5s}]

# A queue is not called full before it rejects a message.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: overload, at: 23..30, text: "*billing is full*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {order: {does: [publish: billing]}}
queues: {billing: {consumers: {all: 2}, serviceTime: 100ms, depthMax: 270, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]

# The course of a run names the hot shard, not the whole service.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: overload, text: 1 of 4 shards*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: store]}}
services: {store: {shards: 4, largest: 60%, threads: 4, cores: 1, does: [logic: 20ms]}}
budgets: [{id: up, figure: availability, min: 99.9%}]

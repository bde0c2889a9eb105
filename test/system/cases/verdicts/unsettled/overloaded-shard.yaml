# The rates of an overloaded shard are not called those of its service.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: undecided}
    notes: {code: unsettled, text: a shard of store*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 60s, cellular: 60s}, retries: 0}
traffic: {query: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {query: {does: [call: store]}}
services: {store: {shards: 5, servers: 5, largest: 42%, threads: 2, queue: 5000, does: [logic: 50ms]}}
budgets: [{id: up, figure: availability, min: 99%}]

# Rare slow answers of a service with several servers are hedged.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.broker.calls.index.hedge, meets: fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {query: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {query: {does: [call: broker]}}
services:
  broker: {threads: 64, does: [all: [{call: index, shards: all}]]}
  index: {shards: 6, servers: 12, threads: 8, does: [wait: {mixture: [{weight: 99%, of: 10ms}, {weight: 1%, of: 600ms}]}]}
budgets: [{id: fast, figure: latency, step: query, clock: service, max: 250ms}]

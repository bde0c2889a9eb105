# A run that meets a goal which most seeds miss was lucky, even if it misses another goal.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    notes: {code: chance, goals: fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 8s, cellular: 8s}}
traffic: {query: {background: [{from: 0s, to: 4min, rate: 25/s}]}}
requests: {query: {does: [call: broker]}}
services:
  broker: {servers: 2, cores: 2, threads: 40, does: [logic: 4ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {shards: 4, servers: 8, cores: 1, threads: 10, does: [logic: {exponential: 20ms}]}
faults: [{kind: grayService, service: index, shards: 1, slower: 8, at: 1min, for: 1min}]
budgets: [{id: up, figure: availability, min: 99.5%}, {id: fast, figure: latency, step: query, max: 1s}]

# Only a read from all shards of a database may go on without a slow shard.
# Variant: of a search.
x-expect:
  - ask: run
    verdict: noGoals
    fixes: {keys: services.front.calls.index.whenFailed}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {search: {background: [{from: 0s, to: 1min, rate: 20/s}]}}
requests: {search: {does: [call: front]}}
services:
  front: {threads: 100, does: [logic: 10ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {is: database, shards: 4, threads: 16, does: [logic: 20ms]}
faults: [{kind: grayService, service: index, shards: 1, slower: 200, at: 10s, for: 30s}]

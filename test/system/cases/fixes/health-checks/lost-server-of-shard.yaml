# A lost server is taken out, instead of answering without its shard on all other days, too.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only: {keys: services.index.health.passive, meets: up, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {query: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {query: {does: [call: front]}}
services:
  front: {threads: 160, does: [logic: 3ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 800ms}}}
  index: {shards: 4, servers: 8, threads: 8, cores: 1, does: [logic: {exponential: 12ms}]}
faults: [{kind: loseServers, service: index, shards: 1, servers: 1, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

# A timeout is as generous as the goals allow, and says that it backfires in a mild slowdown.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {set: {services.front.calls.index.timeout: 300..500}, meets: [up, fast], notes: backfires}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 1, timeout: {wifi: 10s, cellular: 10s}}
traffic: {search: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {search: {does: [call: front]}}
services:
  front: {servers: 2, cores: 2, threads: 60, does: [logic: 4ms, all: [{call: index, shards: all}]], calls: {index: {timeout: 2s}}}
  index: {shards: 4, servers: 8, cores: 2, threads: 16, does: [logic: {exponential: 15ms}]}
faults: [{kind: grayService, service: index, shards: 1, servers: 1, slower: 30, at: 1min, for: 1min}]
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: search, max: 800ms}

# A change comes before a larger one that contains it and loses more requests.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: services.app.calls.rank.hedge, counts: {unanswered: 0}, changes: 1}
      has: {keys: [services.app.calls.rank.hedge, services.app.calls.rank.timeout]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic: {feed: {background: [{from: 0s, to: 4min, rate: 24/s}]}}
requests: {feed: {does: [call: app]}}
services:
  app: {servers: 3, threads: 20, cores: 2, does: [call: rank, call: kv], calls: {rank: {hedge: 150ms, timeout: 2s}}}
  rank: {servers: 3, threads: 4, cores: 1, does: [logic: {exponential: 75ms}]}
  kv: {servers: 2, threads: 20, cores: 1, does: [logic: 2ms]}
faults: [{kind: grayService, service: kv, slower: 2, at: 30s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}, {id: p99, figure: latency, step: feed, clock: service, max: 900ms}]

# A cause of unanswered requests says that it also decides the only goal, if that is on latency.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      keys: faults.loseServers.off
      counts: {unanswered: 0}
      seeds: {fast: {met: 1.., missed: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {page: {background: [{from: 0s, to: 3min, rate: 45/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: none, cores: 500m, does: [logic: {lognormal: {median: 28ms, p99: 150ms}}]}}
faults: [{kind: loseServers, service: web, servers: 1, at: 60s, for: 60s}]
budgets: [{id: fast, figure: latency, step: page, quantile: 95%, clock: service, max: 700ms}]

# The cause of most slow answers is a cause for their goal, although chance decides that goal without it.
x-expect:
  - ask: why
    verdict: missed
    causes:
      only: {keys: services.front.cores, unsure: p99}

version: 1
name: whole
defaults: neutral
run: {from: 2026-11-27 10:00, to: 2min}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 0}
traffic:
  search: {background: [{from: 0s, to: 2min, rate: 40/s}]}
requests:
  search: {does: [call: front]}
services:
  front:
    servers: 2
    threads: 30
    cores: 500m
    does: [logic: {exponential: 20ms}, all: [{call: index, shards: all}]]
    calls: {index: {timeout: 2s}}
  index: {shards: 4, servers: 8, threads: 8, cores: 2, does: [logic: {lognormal: {median: 10ms, p99: 150ms}}]}
budgets:
  - {id: p99, figure: latency, step: search, clock: service, max: 300ms}
  - {id: cpu, figure: utilisation, of: services, max: 70%}

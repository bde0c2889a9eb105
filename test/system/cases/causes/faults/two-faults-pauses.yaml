# Two faults are left out alone and together.
# Variant: pauses.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: [faults.0.off, faults.1.off], meets: [p99, up]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {query: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {query: {does: [call: front], timeout: 4s}}
services:
  front: {servers: 2, threads: 60, cores: 2, does: [logic: 5ms, all: [{call: es, shards: all}]], calls: {es: {timeout: 3s}}}
  es: {shards: 3, servers: 6, threads: 13, cores: 4, queue: 1000, does: [logic: {exponential: 25ms}]}
faults:
  - {kind: grayService, service: es, shards: 1, servers: 1, frozen: true, at: 1min, for: 8s}
  - {kind: grayService, service: es, shards: 1, servers: 1, frozen: true, at: 2min, for: 8s}
budgets:
  - {id: p99, figure: latency, step: query, clock: service, max: 500ms}
  - {id: up, figure: availability, min: 99.9%}

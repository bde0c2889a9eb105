# Two free changes are tried together, although each misses another goal alone.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: [faults.restartServers.maxUnavailable, services.jvm.choose], counts: {unanswered: 0}}

version: 1
name: small
defaults: neutral
run: {to: 5min}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {page: {background: [{from: 0s, to: 5min, rate: 30/s}]}}
requests: {page: {does: [call: jvm]}}
services:
  jvm: {servers: 4, threads: 50, cores: 1, start: {takes: 20s, slower: 4, for: 40s}, does: [logic: {exponential: 60ms}]}
faults: [{kind: restartServers, service: jvm, maxSurge: 1, maxUnavailable: 1, drain: 10s, at: 1min}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: page, quantile: 95%, max: 1s}]

# A surge and a balancer that spares warming servers are tried together.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: [faults.restartServers.maxSurge, services.app.choose], meets: [up, fast]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {api: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {api: {does: [call: app], timeout: 5s, retries: 0}}
services: {app: {servers: 4, threads: 20, cores: 1, does: [logic: {exponential: 40ms}], start: {takes: 20s, slower: 3, for: 20s}}}
faults: [{kind: restartServers, service: app, maxSurge: 0, maxUnavailable: 2, drain: 5s, at: 40s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: api, max: 1s}]

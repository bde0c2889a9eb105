# A goal that a fix leaves undecided is told by the number of runs that miss it.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: faults.restartServers.maxSurge, unsure: fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 3min, rate: 70/s}]}}
requests: {page: {does: [call: app]}}
services:
  app: {servers: 4, threads: 30, cores: 2, start: {takes: 15s, slower: 4, for: 20s}, does: [logic: {exponential: 70ms}]}
faults: [{kind: restartServers, service: app, maxSurge: 0, maxUnavailable: 2, at: 40s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: page, max: 1s}]

# A fix that sends more messages to a full queue comes with more consumers.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: [services.api.health.passive, queues.votes.consumers]}
      has: {keys: services.api.health.passive, meets: voting, more: missing}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {vote: {background: [{from: 0s, to: 1min, rate: 5/s}, {from: 1min, to: 100s, rate: 90/s}, {from: 100s, to: 4min, rate: 5/s}]}}
requests: {vote: {does: [call: api]}}
services: {api: {servers: 2, cores: 2, threads: 30, does: [logic: 5ms, publish: votes]}}
queues: {votes: {consumers: 2, serviceTime: 50ms, depthMax: 1000, whenFull: dropOldest}}
faults: [{kind: loseServers, service: api, servers: 1, at: 70s, for: 30s}]
budgets: [{id: voting, figure: availability, min: 99%}]

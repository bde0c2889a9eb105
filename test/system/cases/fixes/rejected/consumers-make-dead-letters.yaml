# More consumers are no cause and no fix if they turn late messages into dead letters.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: services.coder.servers}
    fixes:
      only: {keys: services.coder.servers, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {upload: {background: [{from: 0s, to: 60s, rate: 90/s}]}}
requests: {upload: {does: [publish: jobs]}}
queues: {jobs: {consumers: {all: 20}, calls: coder, retries: 0, allowedLag: 2s}}
services: {coder: {servers: 4, threads: 4, cores: 4, queue: 10, does: [logic: 200ms]}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 3s}]

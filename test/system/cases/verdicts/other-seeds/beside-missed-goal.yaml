# A goal that only other seeds miss is told beside a goal that the run misses.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    goals: {fast: missed, up: undecided}
    notes: {code: chance, goals: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web:
    servers: 4
    threads: 50
    cores: 1
    start: {takes: 20s}
    does: [logic: 32ms, call: db]
    calls: {db: {pool: 20, whenFull: wait, timeout: 3s}}
  db: {threads: none, cores: 4, maxConnections: 97, does: [wait: {exponential: 10ms}]}
faults:
  - {name: release, kind: restartServers, service: web, maxSurge: 0, maxUnavailable: 1, drain: 5s, at: 30s}
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: fast, figure: latency, step: page, max: 800ms}

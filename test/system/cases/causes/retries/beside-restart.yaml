# The question why names the causes that a run names, also a fault without which another seed collapses.
x-expect:
  - ask: why
    verdict: missed
    causes:
      - {keys: faults.restartServers.off, notes: chance}
      - {keys: services.gw.calls.users.retries}

version: 1
name: rollout
defaults: neutral
run: {from: 2026-05-04 10:00, to: "10:04"}
client: {retries: 0}
traffic: {api: {background: [{from: "10:00", to: "10:04", rate: 45/s}]}}
requests: {api: {does: [{call: gw}]}}
services:
  gw: {servers: 2, threads: none, cores: 1, does: [{logic: 1ms}, {call: users}], calls: {users: {timeout: 1s, retries: 1}}}
  users:
    servers: 3
    threads: 8
    cores: 1
    start: {takes: 25s}
    does: [{logic: {exponential: 50ms}}, {call: pg}]
    calls: {pg: {pool: 5, whenFull: wait, timeout: 3s}}
  pg: {threads: none, maxConnections: 20, does: [{wait: 8ms}]}
faults: [{kind: restartServers, service: users, maxSurge: 0, maxUnavailable: 1, at: "10:01"}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: api, max: 800ms, clock: service}]

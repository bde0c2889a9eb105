# A service that is too small as a standby is a cause beside the fault.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.loseServers.off}
      - {keys: services.spare.servers}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1min, rate: 80/s}]}}
requests: {get: {does: [call: web]}}
services:
  web:
    servers: 3
    threads: 100
    does: [logic: 4ms, call: search]
    calls: {search: {timeout: 500ms, whenFailed: {call: spare}}, spare: {timeout: 1s}}
  search: {servers: 4, cores: 2, threads: 20, does: [logic: 40ms]}
  spare: {servers: 1, cores: 2, threads: 20, does: [logic: 40ms]}
faults: [{kind: loseServers, service: search, servers: 4, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99.5%}]

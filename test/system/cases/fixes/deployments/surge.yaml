# An update without a surge gets the advice to start new servers first.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: faults.restartServers.maxSurge}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 25/s}]}}
requests: {get: {does: [call: app]}}
services: {app: {servers: 2, threads: 10, queue: 5, cores: 1, start: {takes: 15s}, does: [logic: 50ms]}}
faults: [{service: app, at: 10s, kind: restartServers, maxSurge: 0, maxUnavailable: 1}]
budgets: [{id: up, figure: availability, min: 99%}]

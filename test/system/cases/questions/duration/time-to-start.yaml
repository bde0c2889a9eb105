# If the shortest loss of servers misses a goal, the answer names their time to start.
x-expect:
  - ask: duration
    findings: {kind: startTime, text: "*15 s to start*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 25/s}]}}
requests: {get: {does: [call: app]}}
services: {app: {servers: 2, threads: 10, queue: 5, cores: 1, start: {takes: 15s}, does: [logic: 50ms]}}
faults: [{service: app, at: 10s, kind: loseServers, servers: 1, for: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]

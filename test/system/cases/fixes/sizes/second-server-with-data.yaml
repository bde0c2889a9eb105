# A second server of a service that may hold data has a condition.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {set: {services.sessions.servers: 2}, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {login: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {login: {does: [call: web]}}
services:
  web: {servers: 1, threads: 20, does: [logic: 5ms, call: sessions], calls: {sessions: {timeout: 1s}}}
  sessions: {servers: 1, threads: 20, does: [logic: 1ms]}
faults: [{kind: loseServers, service: sessions, servers: 1, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

# A service that loses its only server gets a second one.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      set: {services.web.servers: 2}
      keys: services.web.health.passive
      meets: up
      hasCondition: false

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic: {login: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {login: {does: [call: web]}}
services:
  web: {servers: 1, threads: 20, does: [logic: 5ms, call: sessions], calls: {sessions: {timeout: 1s}}}
  sessions: {servers: 1, threads: 20, does: [logic: 1ms]}
faults: [{kind: loseServers, service: web, servers: 1, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

# Servers are used again after their own fault, whatever a later fault does to them.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    result: {incidents: {first: {returnedAfterMs: 10001..14999}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 5, threads: 20, health: {needs: redis, every: 1s}, does: [call: redis], calls: {redis: {timeout: 100ms}}}
  redis: {threads: 9, does: [logic: 1ms]}
faults:
  - {kind: loseServers, service: web, servers: 1, at: 5s, for: 10s}
  - {kind: loseServers, service: redis, servers: 1, at: 35s, for: 10s}

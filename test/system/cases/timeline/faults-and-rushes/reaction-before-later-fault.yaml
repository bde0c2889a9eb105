# Servers that a later fault takes out do not delay the reaction to an earlier one.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    result: {incidents: {first: {avoidedAfterMs: 1..49999}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 150s, drain: 10s, scale: 1/1}
regions:
  - {id: eu, name: Frankfurt, users: 50%, campuses: ["e1", "e2"]}
  - {id: us, name: Virginia, users: 50%, campuses: [u1, u2]}
traffic: {feed: {background: [{from: 0s, to: 150s, rate: 20/s}]}}
requests: {feed: {does: [{call: app}]}}
services: {app: {servers: {eu: 2, us: 2}, threads: 20, does: [{logic: 5ms}]}}
faults:
  - {kind: loseServers, service: app, region: eu, servers: 1, at: 10s, for: 50s}
  - {kind: loseIdc, idc: u1, at: 90s, for: 50s}

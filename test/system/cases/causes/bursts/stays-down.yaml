# A system that stays down after a rush is said not to recover.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    causes: {keys: traffic.get.rounds.0.frames, facts: {kind: ended}}
    outages: {isOpenEnded: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 120s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 1s, cellular: 1s}, retries: 3, retryPause: 100ms, backOff: 1}
traffic:
  get:
    background: [{from: 0s, to: 120s, rate: 25/s}]
    rounds: [{name: mail, at: 20s, frames: [{after: 0s, rate: 60/s}, {after: 10s, rate: 60/s}]}]
requests: {get: {does: [{call: web}]}}
services: {web: {servers: 1, threads: 2, queue: 200, does: [{logic: 50ms}]}}

# An outage that outlasts lost calls is explained by their missing timeout.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    causes: {keys: faults.degradeCalls.off, facts: {kind: ended}}
    notes: {code: why, text: "*api to locks*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 8s, cellular: 8s}}
traffic: {unlock: {background: [{from: 0s, to: 4min, rate: 30/s}]}}
requests: {unlock: {does: [call: api]}}
services:
  api: {servers: 2, threads: 20, does: [logic: 8ms, call: locks]}
  locks: {servers: 2, threads: 20, does: [wait: 60ms]}
faults: [{kind: degradeCalls, from: api, to: locks, loss: 5%, at: 1min, for: 1min}]

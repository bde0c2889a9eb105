# The answers to room and settings begin by saying that the run was lucky.
x-expect:
  - ask: room
    findings:
      first: {kind: otherSeeds}
    tone: warn
  - ask: settings
    findings:
      first: {kind: otherSeeds}
    tone: warn

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 20, does: [logic: {exponential: 26ms}]}}
budgets: [{id: fast, figure: latency, step: get, max: 640ms}]

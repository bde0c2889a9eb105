# Headroom near a collapse says in how many runs it held.
x-expect:
  - ask: room
    findings: {kind: tipping}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1, seed: "1"}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 2min, rate: 60/s}]}}
requests: {get: {does: [call: api]}}
services:
  api: {threads: 1000, cores: 4, does: [logic: 1ms, call: db], calls: {db: {timeout: 500ms, retries: 3}}}
  db: {threads: 1, cores: 1, queue: 5000, does: [logic: {exponential: 10ms}]}
budgets: [{id: up, figure: availability, min: 90%}]

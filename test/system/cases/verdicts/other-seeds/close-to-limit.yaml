# A run that is close to a limit says how other seeds fare.
x-expect:
  - ask: run
    search: causes
    verdict: undecided
    notes: {code: chance, goals: fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 20, does: [logic: {exponential: 26ms}]}}
budgets: [{id: fast, figure: latency, step: get, max: 640ms}]

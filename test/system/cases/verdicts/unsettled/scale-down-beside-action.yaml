# An action on another service leaves a harmful scale-down without a verdict.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: undecided}
    notes: {code: unsettled, text: api *}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {get: {does: [call: api, call: log]}}
services:
  api: {servers: 8, threads: 4, cores: 1, scaling: {by: cores, target: 70%, min: 2, max: 10}, does: [logic: 10ms, wait: 300ms]}
  log: {threads: 9, does: [logic: 1ms]}
actions: [{set: services.log.servers, to: 2, at: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]

# A pending scale-down leaves a verdict only if the goal is met after it.
# Variant: done to four.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {up: met}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 8, threads: 4, cores: 1, scaling: {by: cores, target: 70%, max: 10, min: 4, calm: 10s}, does: [logic: 10ms, call: crm]}}
partners: {crm: {serviceTime: 300ms}}
budgets: [{id: up, figure: availability, min: 99%}]

# A scaling rule's maximum is the cause of an overload, and a higher one is the fix.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: services.web.scaling.max}
    fixes:
      only: {set: {services.web.scaling.max: 4}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 10, cores: 1, scaling: {min: 2, max: 2, target: 60%, every: 2s}, start: {takes: 0s}, does: [logic: 22ms]}
budgets: [{id: up, figure: availability, min: 99%}]

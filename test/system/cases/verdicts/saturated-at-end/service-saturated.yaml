# A service that is saturated when the traffic ends is told, although the goal is met.
# Variant: saturated.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: saturated}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {shop: {background: [{from: 0s, to: 50s, rate: 50/s}, {from: 50s, to: 60s, rate: 125/s}]}}
requests: {shop: {does: [call: web]}}
services: {web: {servers: 1, threads: 500, cores: 2, does: [logic: 20ms]}}
budgets: [{id: up, figure: availability, min: 99%}]

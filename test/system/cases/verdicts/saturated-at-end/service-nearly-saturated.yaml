# Met goals come with a warning if a service is nearly saturated, even if it was not full in the last seconds.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: saturated}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {forecast: {background: [{from: 0s, to: 4min, rate: 74/s}]}}
requests: {forecast: {does: [call: api]}}
services: {api: {servers: 2, cores: 2, threads: 30, does: [logic: {exponential: 50ms}]}}
budgets: [{id: up, figure: availability, min: 99.9%}]

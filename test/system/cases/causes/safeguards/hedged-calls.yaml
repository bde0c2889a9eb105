# Hedged calls that overload a service are the cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: services.front.calls.store.hedge}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 130/s}]}}
requests: {get: {does: [call: front]}}
services:
  front: {threads: 400, does: [call: store], calls: {store: {timeout: 1s, hedge: 5ms}}}
  store: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 10ms}]}
budgets: [{id: up, figure: availability, min: 99.5%}]

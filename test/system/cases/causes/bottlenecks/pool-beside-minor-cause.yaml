# A cause of few losses does not hide the pool that is too small.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.api.calls.ups.pool}
      has: {keys: services.api.calls.fedex.timeout}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {quote: {background: [{from: 0s, to: 60s, rate: 180/s}]}}
requests: {quote: {does: [{call: api}]}}
services:
  api:
    servers: 2
    threads: 200
    does: [{all: [{call: ups}, {call: fedex}]}]
    calls: {ups: {pool: 12, whenFull: fail}, fedex: {timeout: 400ms, retries: 1}}
partners: {ups: {serviceTime: {exponential: 150ms}}, fedex: {serviceTime: {lognormal: {median: 230ms, p99: 1200ms}}}}
budgets: [{id: up, figure: availability, min: 99.5%}]

# A circuit breaker and a health check that enlarge a fault are causes, too.
# Variant: health check.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: services.web.health.needs}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {cart: {background: [{from: 0s, to: 60s, rate: 5/s}]}, page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {cart: {does: [call: web/cart]}, page: {does: [call: web/page]}}
services:
  web: {servers: 2, threads: 50, does: {cart: [call: cache], page: [logic: 2ms]}, health: {needs: cache, every: 1s, whenMore: askNone}}
  cache: {threads: 20, does: [wait: 1ms]}
faults: [{kind: grayService, service: cache, failures: 100%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99.9%}]

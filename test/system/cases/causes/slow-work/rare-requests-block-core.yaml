# Rare requests that block the only core are the cause of slow answers to others.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: traffic.report.background.0.rate}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic:
  cart: {background: [{from: 0s, to: 60s, rate: 60/s}]}
  report: {background: [{from: 0s, to: 60s, rate: 1/s}]}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 0}
requests:
  cart: {does: [call: node/cart]}
  report: {does: [call: node/report]}
services:
  node:
    servers: 2
    threads: none
    cores: 1
    does: {cart: [logic: 4ms, call: redis], report: [logic: 900ms]}
    calls: {redis: {timeout: 200ms}}
  redis: {threads: none, cores: 1, does: [logic: 0.3ms]}
budgets:
  - {id: cart-p99, figure: latency, step: cart, max: 300ms, clock: service}
  - {id: up, figure: availability, min: 99.9%}

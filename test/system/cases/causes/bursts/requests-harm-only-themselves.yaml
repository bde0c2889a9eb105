# Requests that come only for a while, and harm no others, are not the cause of their own failure.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only: {keys: services.shop.threads, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 60s, rate: 30/s}]}
  buy: {background: [{from: 20s, to: 45s, rate: 30/s}]}
requests: {browse: {does: [call: web]}, buy: {does: [call: shop]}}
services:
  web: {servers: 2, threads: 20, cores: 2, does: [logic: 10ms]}
  shop: {servers: 2, threads: 8, cores: 2, does: [logic: 10ms, wait: 800ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]

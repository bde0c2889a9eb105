# Advice to answer without a part says how many answers it degrades.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.web.calls.ads.whenFailed, more: degraded}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 50, does: [read: 1, call: ads]}
  ads: {threads: 50, does: [wait: 10ms]}
faults: [{kind: grayService, service: ads, delay: 10s, at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]

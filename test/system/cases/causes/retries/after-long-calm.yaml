# Retries are a cause of a lasting outage, even if a long calm time came before it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: client.retries}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 1}
traffic: {route: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {route: {does: [call: router]}}
services: {router: {threads: 1, queue: 200, does: [wait: 18ms]}}
faults: [{kind: grayService, service: router, slower: 4, at: 2min, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]

# Degraded answers are counted for every kind of requests that has many.
x-expect:
  - ask: run
    search: none
    verdict: met
    harm: {kind: reduced}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 20/s}]}
  post: {background: [{from: 0s, to: 60s, rate: 10/s}]}
  ping: {background: [{from: 0s, to: 60s, rate: 10/s}]}
requests: {page: {does: [{call: web}]}, post: {does: [{call: web}]}, ping: {does: [{call: edge}]}}
services:
  edge: {threads: none, does: [{wait: 1ms}]}
  web: {threads: none, does: [{call: store}], calls: {store: {timeout: 100ms, whenFailed: goOn}}}
  store: {threads: none, does: [{wait: 5ms}]}
faults: [{kind: grayService, service: store, failures: 100%, at: 20s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

# Slow answers at the time of a fault are counted, and their kind is named.
x-expect:
  - ask: run
    search: none
    verdict: met
    timeline: {event: users, text: "*buy *"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}, buy: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {does: [call: web]}, buy: {does: [call: pay]}}
services: {web: {threads: none, does: [wait: 5ms]}, pay: {threads: none, does: [wait: 5ms]}}
faults: [{kind: grayService, service: pay, delay: 1900ms, at: 20s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

# Met goals have a warning only if an optional call never recovers.
# Variant: never recovers.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: unrecovered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 80, does: [call: tips], calls: {tips: {timeout: 300ms, retries: 2, whenFailed: goOn}}}
  tips: {threads: 4, cores: 2, queue: 500, does: [logic: 60ms]}
faults: [{kind: grayService, service: tips, slower: 4, at: 10s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]

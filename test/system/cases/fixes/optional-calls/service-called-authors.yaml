# No fix lets users in without the service that checks who they are.
# Variant: authors.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.web.calls.authors.whenFailed}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 20, does: [call: authors, logic: 10ms, read: 1]}
  authors: {threads: 20, does: [wait: 5ms]}
faults: [{kind: loseServers, service: authors, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]

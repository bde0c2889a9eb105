# The course of a run names the breaker that makes a short fault a long outage.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: breaker, at: 9..11}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 40, does: [call: api], calls: {api: {timeout: 300ms, breaker: {inARow: 5, open: 30s}}}}
  api: {threads: 40, does: [logic: 3ms]}
faults: [{kind: grayService, service: api, failures: 100%, at: 10s, for: 1s}]

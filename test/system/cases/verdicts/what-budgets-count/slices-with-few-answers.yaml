# A goal on every 10 s is missed in an outage that leaves few answers.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {fast: missed}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {feed: {background: [{from: 0s, to: 60s, rate: 115/s}]}}
requests: {feed: {does: [call: app]}}
services: {app: {threads: 10, queue: 50, does: [wait: 10ms]}}
faults: [{kind: grayService, service: app, delay: 3s, at: 22s, for: 2s}]
budgets:
  - {id: up, figure: availability, min: 50%}
  - {id: fast, figure: latency, step: feed, max: 1s, slices: {each: 10s}}

# Throttling that gets worse is told with its peak as a peak.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: throttling, text: "*up to*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 1min, rate: 11/s}, {from: 30s, to: 1min, rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, cores: 500m, does: [logic: 40ms]}}

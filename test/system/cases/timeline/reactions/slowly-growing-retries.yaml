# Retries that build up slowly are dated from their beginning.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: retries, at: 70..80}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic:
  page:
    background: [{from: 0s, to: 5min, rate: 20/s}]
    rounds: [{name: promo, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 70/s}, {after: 150s, rate: 70/s}, {after: 160s, rate: 0/s}]}]
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 30, cores: 1, does: [logic: {exponential: 45ms}], start: {takes: 60s}, scaling: {min: 2, max: 8, target: 70%}}

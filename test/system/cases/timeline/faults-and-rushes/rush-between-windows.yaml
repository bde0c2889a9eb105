# Requests that begin between two windows have the second in which they begin.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: rush, at: 24..26}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}, scraper: {background: [{from: 25s, to: 50s, rate: 200/s}]}}
requests: {page: {does: [call: api]}, scraper: {does: [call: api]}}
services: {api: {threads: 4, queue: 10, does: [wait: 50ms]}}

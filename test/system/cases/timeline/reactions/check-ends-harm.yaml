# The health check that ends the harm of a bad server is its fault's mitigation.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {has: {event: health, at: 10}, none: {event: health, at: 11..}}
    result: {incidents: {first: {avoidedAfterMs: 10000..19000}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {scan: {background: [{from: 0s, to: 1min, rate: 30/s}]}}
requests: {scan: {does: [call: tickets]}}
services: {tickets: {servers: 3, threads: 20, health: {every: 5s}, does: [wait: 20ms]}}
faults: [{kind: grayService, service: tickets, servers: 1, failures: 100%, at: 10s, for: 45s}]

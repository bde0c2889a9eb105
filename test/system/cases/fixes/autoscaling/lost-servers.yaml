# An autoscaled service that loses servers is given a higher minimum.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.web.scaling.min: 5..6}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 20, cores: 1, start: {takes: 30s}, scaling: {min: 4, max: 10, target: 70%}, health: {every: 1s}, does: [logic: 40ms]}
faults: [{kind: loseServers, service: web, servers: 2, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 97%}]

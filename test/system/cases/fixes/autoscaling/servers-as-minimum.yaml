# More servers of an autoscaled service are told as its minimum.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      has: {keys: services.api.scaling.min}
      none: {keys: services.api.servers, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {feed: {background: [{from: 0s, to: 60s, rate: 20/s}, {from: 20s, to: 40s, rate: 90/s}]}}
requests: {feed: {does: [call: api]}}
services:
  api:
    servers: 3
    threads: 40
    cores: 1
    start: {takes: 45s}
    scaling: {by: cores, target: 60%, min: 3, max: 12}
    does: [logic: 50ms, call: pg]
    calls: {pg: {pool: 15, whenFull: wait, timeout: 2s}}
  pg: {threads: none, maxConnections: 97, does: [wait: 10ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]

# A change that saves requests, but leaves the system down, says so.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: services.web.calls.pg.whenFull, notes: unrecovered}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 2min}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2}
traffic: {product: {background: [{from: 0s, to: 2min, rate: 250/s}]}}
requests: {product: {does: [call: web]}}
services:
  web:
    servers: 4
    threads: 50
    does: [logic: 4ms, call: pg]
    calls: {pg: {timeout: 1s, retries: 1, pool: 20, whenFull: wait, cache: {hit: 92%, entries: 5000, location: apart}}}
  pg: {threads: none, cores: 2, does: [logic: {exponential: 20ms}]}
faults: [{kind: loseCallCache, service: web, at: 20s, for: 1s}]
budgets: [{id: up, figure: availability, min: 99.9%}]

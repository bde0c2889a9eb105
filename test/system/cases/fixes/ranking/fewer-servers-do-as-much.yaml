# More servers are not advised beside fewer ones that do as much. Only six servers with passive health checks do more.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      only:
        - {set: {services.web.scaling.min: 6}, keys: services.web.health.passive, meets: [up, p95]}
        - {set: {services.web.scaling.min: 4}}
        - {keys: {none: services.web.scaling.min}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 1}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: {background: [{from: 0s, to: 3min, rate: 90/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 3
    threads: 30
    cores: 1
    queue: 50
    health: {every: 10s, failures: 3}
    start: {takes: 60s}
    scaling: {min: 3, max: 6, target: 80%}
    does: [logic: 22ms, call: cart]
    calls: {cart: {timeout: 1s}}
  cart: {servers: 3, threads: 30, cores: 1, health: {every: 10s, failures: 3}, does: [logic: 8ms]}
faults: [{kind: loseIdc, idc: b, at: 1min}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: p95, figure: latency, step: page, quantile: 95%, max: 1s}

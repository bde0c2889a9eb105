# A setting that does harm alone is tried with more servers, and a goal on answers alone says so.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: [services.app.health.passive, services.app.servers], meets: up}
      has: {keys: services.app.servers, notes: counting}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {retries: 1, timeout: {wifi: 10s, cellular: 10s}}
traffic: {page: {background: [{from: 0s, to: 4min, rate: 80/s}]}}
requests: {page: {does: [call: app]}}
services: {app: {servers: 6, cores: 1, threads: 20, does: [logic: {exponential: 58ms}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
faults: [{kind: loseIdc, idc: a, at: 1min, for: 2min}]
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: page, max: 2s}

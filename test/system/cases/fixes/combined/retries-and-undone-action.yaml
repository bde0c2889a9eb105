# Retries that are advised are not advised against, and are tried together with the fix of another trouble.
x-seeds: 20
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: [actions.0.off, services.api.calls.geo.retries], meets: [up, fast]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 70/s}]}}
requests: {get: {does: [call: api]}}
services:
  api: {servers: 6, threads: 20, cores: 1, does: [logic: {exponential: 44ms}, call: geo], calls: {geo: {timeout: 500ms}}}
partners: {geo: {serviceTime: 40ms}}
actions: [{set: services.api.servers, to: 3, at: 40s, for: 70s}]
faults: [{kind: grayPartner, partner: geo, failures: 10%, at: 140s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: get, max: 1s}]
